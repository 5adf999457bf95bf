// What Samsa reads from AWS and its tools.
#include "models/backup/bucket_xml.h"
#include "models/tokens/aws_profile.h"
#include "tests/fuzz/fuzzer.h"

namespace tests::fuzz {
namespace {

using namespace models;

bool parseS3Answer(std::string_view input) {
    const QByteArray xml = QByteArrayView(input).toByteArray();
    return any(backup::parseBucketPage(xml, u"shop/"_qs, u"data/"_qs), !backup::parseBucketError(xml).code.isEmpty());
}

bool parseAwsProfile(std::string_view input) {
    const auto settings = tokens::awsSection(QString::fromStdString(scratchFile("config", input)), {u"profile a"_qs});
    (void)tokens::shellWords(QString::fromUtf8(QByteArrayView(input)));
    return !settings.isEmpty();
}

Seeds awsSeeds() {
    return {("<ListBucketResult><IsTruncated>true</IsTruncated><NextContinuationToken>t</NextContinuationToken>"
             "<Contents><Key>shop/data/1&amp;</Key><Size>7</Size><LastModified>2026-11-26T14:00:00.000Z</LastModified>"
             "</Contents><CommonPrefixes><Prefix>shop/data/a/</Prefix></CommonPrefixes></ListBucketResult>"),
            "<Error><Code>NoSuchKey</Code><Message>It is gone.</Message></Error>",
            "# note\r\n[profile  a]\ns3 =\n  style = path\ncredential_process = 'a b' \"c\\\"\" d\\ e\n[default]\n"};
}

} // namespace

std::vector<Entry> entries() {
    return {{"aws", anyOf<parseS3Answer, parseAwsProfile>, awsSeeds}};
}

} // namespace tests::fuzz
