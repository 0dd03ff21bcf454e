// Creates a table, and writes a hundred items to it in four concurrent batches.
import { CreateTableCommand, DynamoDBClient } from "@aws-sdk/client-dynamodb";
import { BatchWriteCommand, DynamoDBDocumentClient, ScanCommand } from "@aws-sdk/lib-dynamodb";

const client = DynamoDBDocumentClient.from(new DynamoDBClient({}));
const TableName = "Readings";
try {
  await client.send(
    new CreateTableCommand({
      TableName,
      BillingMode: "PAY_PER_REQUEST",
      AttributeDefinitions: [{ AttributeName: "id", AttributeType: "S" }],
      KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
    }),
  );
} catch (error) {
  if (error.name !== "ResourceInUseException") throw error;
}

async function write(items) {
  let left = { [TableName]: items.map((Item) => ({ PutRequest: { Item } })) };
  // Writes that failed are returned in UnprocessedItems. Send them again.
  while (Object.keys(left).length > 0) {
    const { UnprocessedItems } = await client.send(new BatchWriteCommand({ RequestItems: left }));
    left = UnprocessedItems ?? {};
  }
}

const items = Array.from({ length: 100 }, (_, number) => ({ id: `sensor-${number}`, celsius: 20 + (number % 7) }));
await Promise.all([0, 25, 50, 75].map((from) => write(items.slice(from, from + 25))));
const { Count } = await client.send(new ScanCommand({ TableName, Select: "COUNT", ConsistentRead: true }));
console.log(`${Count} readings`);
