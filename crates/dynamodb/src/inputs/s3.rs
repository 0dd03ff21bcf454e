//! Parameters of operations on exports, imports and bulk operations.

use super::super::shape::Rule::{
    Elements, Matches, MaxLength, MaxValue, MinLength, MinValue, NotNull, OneOf,
};
use super::super::shape::Shape::{Integer, List, Long, Struct, Text, Timestamp};
use super::super::shape::{Field, Rule, Structure, field};
use super::tables::NEW_TABLE;
use super::{CONTROLLED_NAME, FREE, GIVEN, NAMES, VALUES_NAMED};

const BUCKET_NAME: Rule = Matches(r"^[a-z0-9A-Z]+[\.\-\w]*[a-z0-9A-Z]+$", |text| {
    let is_end = |end: Option<char>| end.is_some_and(|end| end.is_ascii_alphanumeric());
    let is_inner = |c: char| c.is_ascii_alphanumeric() || matches!(c, '.' | '-' | '_');
    text.len() > 1
        && is_end(text.chars().next())
        && is_end(text.chars().last())
        && text.chars().all(is_inner)
});
const BUCKET: &[Rule] = &[NotNull, MaxLength(255), BUCKET_NAME];
const OWNER: &[Rule] = &[Matches("[0-9]{12}", |text| {
    text.len() == 12 && text.bytes().all(|digit| digit.is_ascii_digit())
})];
const TOKEN: Field = field(
    "ClientToken",
    Text,
    &[Matches(r"^[^\$]+$", |text| !text.is_empty() && !text.contains('$'))],
);
const PREFIX: &[Rule] = &[MaxLength(1024)];
const TABLE_ARN: &[Rule] = &[MinLength(1), MaxLength(1024)];
const ARN: &[Rule] = &[NotNull, MinLength(37), MaxLength(1024)];
const MAX_LISTED: &[Rule] = &[MinValue(1), MaxValue(25)];
const ENCRYPTION: Field = field("S3SseAlgorithm", Text, &[OneOf(&["AES256", "KMS"])]);
const KMS_KEY: Field = field("S3SseKmsKeyId", Text, &[MinLength(1), MaxLength(2048)]);
const COMPRESSION: Field = field("InputCompressionType", Text, &[OneOf(&["ZSTD", "NONE", "GZIP"])]);

pub(crate) static EXPORT_TABLE: Structure = Structure {
    name: "ExportTableToPointInTimeInput",
    fields: &[
        field("TableArn", Text, &[NotNull, MinLength(1), MaxLength(1024)]),
        field("ExportTime", Timestamp, FREE),
        TOKEN,
        field("S3Bucket", Text, BUCKET),
        field("S3BucketOwner", Text, OWNER),
        field("S3Prefix", Text, PREFIX),
        ENCRYPTION,
        KMS_KEY,
        field("ExportFormat", Text, &[OneOf(&["ION", "DYNAMODB_JSON"])]),
        field("ExportType", Text, &[OneOf(&["FULL_EXPORT", "INCREMENTAL_EXPORT"])]),
        field("IncrementalExportSpecification", Struct(&PERIOD), FREE),
        field("FilterSpecification", Struct(&FILTERED), FREE),
    ],
};

static PERIOD: Structure = Structure {
    name: "IncrementalExportSpecification",
    fields: &[
        field("ExportFromTime", Timestamp, FREE),
        field("ExportToTime", Timestamp, FREE),
        field("ExportViewType", Text, &[OneOf(&["NEW_IMAGE", "NEW_AND_OLD_IMAGES"])]),
    ],
};

static FILTERED: Structure = Structure {
    name: "FilterSpecification",
    fields: &[
        field("FilterExpression", Text, FREE),
        field("ProjectionExpression", Text, FREE),
        field("KeyConditionExpression", Text, FREE),
        NAMES,
        VALUES_NAMED,
    ],
};

pub(crate) static DESCRIBE_EXPORT: Structure =
    Structure { name: "DescribeExportInput", fields: &[field("ExportArn", Text, ARN)] };

pub(crate) static LIST_EXPORTS: Structure = Structure {
    name: "ListExportsInput",
    fields: &[
        field("TableArn", Text, TABLE_ARN),
        field("MaxResults", Integer, MAX_LISTED),
        field("NextToken", Text, FREE),
    ],
};

pub(crate) static IMPORT_TABLE: Structure = Structure {
    name: "ImportTableInput",
    fields: &[
        TOKEN,
        field("S3BucketSource", Struct(&SOURCE), GIVEN),
        field("InputFormat", Text, &[NotNull, OneOf(&["ION", "CSV", "DYNAMODB_JSON"])]),
        field("InputFormatOptions", Struct(&FORMAT_OPTIONS), FREE),
        COMPRESSION,
        field("TableCreationParameters", Struct(&NEW_TABLE), GIVEN),
    ],
};

static SOURCE: Structure = Structure {
    name: "S3BucketSource",
    fields: &[
        field("S3BucketOwner", Text, OWNER),
        field("S3Bucket", Text, BUCKET),
        field("S3KeyPrefix", Text, PREFIX),
    ],
};

static FORMAT_OPTIONS: Structure =
    Structure { name: "InputFormatOptions", fields: &[field("Csv", Struct(&CSV), FREE)] };

static CSV: Structure = Structure {
    name: "CsvOptions",
    fields: &[
        field(
            "Delimiter",
            Text,
            &[
                Matches(r"[,;:|\t ]", |text| {
                    text.len() == 1 && text.contains([',', ';', ':', '|', '\t', ' '])
                }),
                MinLength(1),
                MaxLength(1),
            ],
        ),
        field(
            "HeaderList",
            List(&Text),
            &[MinLength(1), MaxLength(255), Elements(&[MinLength(1), MaxLength(65_536)])],
        ),
    ],
};

pub(crate) static DESCRIBE_IMPORT: Structure =
    Structure { name: "DescribeImportInput", fields: &[field("ImportArn", Text, ARN)] };

pub(crate) static LIST_IMPORTS: Structure = Structure {
    name: "ListImportsInput",
    fields: &[
        field("TableArn", Text, TABLE_ARN),
        field("PageSize", Integer, MAX_LISTED),
        field("NextToken", Text, &[MinLength(112), MaxLength(1024)]),
    ],
};

pub(crate) static START_BULK_PUT: Structure = Structure {
    name: "StartBulkPutItemsInput",
    fields: &[
        TOKEN,
        field("InputS3Configuration", Struct(&BULK_INPUT), GIVEN),
        field("OutputS3Configuration", Struct(&BULK_OUTPUT), GIVEN),
        CONTROLLED_NAME,
        field("MaxWriteRequestUnits", Long, &[MinValue(1024)]),
        field("PerformanceTier", Text, &[OneOf(&["STANDARD", "ACCELERATED"])]),
    ],
};

static BULK_INPUT: Structure = Structure {
    name: "InputS3Configuration",
    fields: &[
        field("S3BucketOwner", Text, OWNER),
        field("S3Bucket", Text, BUCKET),
        field("S3KeyPrefix", Text, PREFIX),
        field("InputFormat", Text, &[NotNull, OneOf(&["ION", "DYNAMODB_JSON"])]),
        COMPRESSION,
    ],
};

static BULK_OUTPUT: Structure = Structure {
    name: "OutputS3Configuration",
    fields: &[
        field("S3BucketOwner", Text, OWNER),
        field("S3Bucket", Text, &[MaxLength(255), BUCKET_NAME]),
        field("S3KeyPrefix", Text, PREFIX),
        ENCRYPTION,
        KMS_KEY,
        field(
            "OutputType",
            List(&Text),
            &[NotNull, Elements(&[OneOf(&["ERROR", "CONDITION_CHECK_FAILURE"])])],
        ),
    ],
};

/// For DescribeBulkOperation and CancelBulkOperation.
pub(crate) static NAMED_BULK_OPERATION: Structure = Structure {
    name: "DescribeBulkOperationInput",
    fields: &[field("BulkOperationArn", Text, &[MinLength(37), MaxLength(1024)])],
};

pub(crate) static LIST_BULK_OPERATIONS: Structure = Structure {
    name: "ListBulkOperationsInput",
    fields: &[
        field("MaxResults", Integer, MAX_LISTED),
        field("NextToken", Text, &[MinLength(1), MaxLength(1024)]),
    ],
};
