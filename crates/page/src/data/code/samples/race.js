// Two people book the same seat, and a node crashes while the cluster decides.
import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
import { DynamoDBDocumentClient, GetCommand, PutCommand, UpdateCommand } from "@aws-sdk/lib-dynamodb";

const client = DynamoDBDocumentClient.from(new DynamoDBClient({}));
const seat = { TableName: "Airports", Key: { iata: "SEAT-1A" } };
await client.send(new PutCommand({ TableName: "Airports", Item: seat.Key }));

async function book(who) {
  try {
    await client.send(
      new UpdateCommand({
        ...seat,
        UpdateExpression: "SET taken_by = :who",
        // The SDK retries after an error, and the first attempt may have succeeded.
        ConditionExpression: "attribute_not_exists(taken_by) OR taken_by = :who",
        ExpressionAttributeValues: { ":who": who },
      }),
    );
    console.log(`${who} has the seat`);
  } catch (error) {
    if (error.name !== "ConditionalCheckFailedException") throw error;
    console.log(`${who} was too late`);
  }
}

await ringscope.act("in 1ms 'crash B'");
await Promise.all([book("Ada"), book("Grace")]);

const { Item } = await client.send(new GetCommand({ ...seat, ConsistentRead: true }));
console.log("In the end:", Item);
await ringscope.act("restart B");
