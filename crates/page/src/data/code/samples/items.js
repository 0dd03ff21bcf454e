// Ordinary AWS SDK code. Here it sends its requests to the cluster on this page.
import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
import { DynamoDBDocumentClient, GetCommand, PutCommand } from "@aws-sdk/lib-dynamodb";

const client = DynamoDBDocumentClient.from(new DynamoDBClient({}));

const Item = { iata: "RSC", name: "Ringscope Field", gates: 3 };
await client.send(new PutCommand({ TableName: "Airports", Item }));

const began = await ringscope.time();
const found = await client.send(
  new GetCommand({ TableName: "Airports", Key: { iata: "RSC" }, ConsistentRead: true }),
);
console.log(found.Item);
const passed = (await ringscope.time()) - began;
console.log(`read in ${passed.toFixed(1)} ms of virtual time`);
