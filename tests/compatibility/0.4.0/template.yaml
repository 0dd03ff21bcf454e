Transform: AWS::Serverless-2016-10-31
Parameters:
  Stage: {Type: String, Default: dev}
Resources:
  Seats:
    Type: AWS::DynamoDB::Table
    Properties:
      TableName: !Sub Seats-${Stage}
      BillingMode: PAY_PER_REQUEST
      AttributeDefinitions: [{AttributeName: seat, AttributeType: S}, {AttributeName: name, AttributeType: S}]
      KeySchema: [{AttributeName: seat, KeyType: HASH}]
      GlobalSecondaryIndexes:
        - {IndexName: by-name, KeySchema: [{AttributeName: name, KeyType: HASH}], Projection: {ProjectionType: ALL}}
      StreamSpecification: {StreamViewType: NEW_AND_OLD_IMAGES}
  Gates:
    Type: AWS::Serverless::SimpleTable
