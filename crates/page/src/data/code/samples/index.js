// Queries an index: the airports of a state, page by page. The table's own key is the airport's code.
import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
import { DynamoDBDocumentClient, paginateQuery } from "@aws-sdk/lib-dynamodb";

const client = DynamoDBDocumentClient.from(new DynamoDBClient({}));
const pages = paginateQuery(
  { client, pageSize: 5 },
  {
    TableName: "Airports",
    IndexName: "by-state",
    KeyConditionExpression: "#state = :state",
    ExpressionAttributeNames: { "#state": "state" },
    ExpressionAttributeValues: { ":state": "HI" },
  },
);
for await (const { Items } of pages) {
  console.log(Items.map(({ iata, city }) => `${iata} ${city}`).join(", "));
}
