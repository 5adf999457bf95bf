// A place in S3, or in a service with its API. It needs PutObject, GetObject, ListObjectsV2 and DeleteObject.
#include "models/backup/bucket_xml.h"
#include "models/backup/text.h"
#include "models/http/client.h"
#include "models/tokens/aws_signature.h"

#include <QCryptographicHash>
#include <QFile>
#include <QRegularExpression>
#include <QSet>
#include <QUrlQuery>
#include <mutex>

namespace models::backup {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr qint64 kListBytesMax = 8 << 20;
constexpr qint64 kCredentialsMarginSeconds = 300;

QString firstVariable(std::initializer_list<const char*> names) {
    for (const char* name : names)
        if (const QString value = qEnvironmentVariable(name); !value.isEmpty())
            return value;
    return {};
}

class Bucket final : public Place {
public:
    explicit Bucket(const QString& address)
        : m_name(address.section(u'?', 0, 0))
        , m_bucket(m_name.section(u'/', 2, 2))
        , m_prefix(m_name.section(u'/', 3)) {
        const QUrlQuery options(address.section(u'?', 1));
        const auto option = [&options](const QString& name, const QString& otherwise) {
            return options.hasQueryItem(name) ? options.queryItemValue(name, QUrl::FullyDecoded) : otherwise;
        };
        m_prefix += m_prefix.isEmpty() ? ""_L1 : "/"_L1;
        m_profile = option(u"profile"_s, {});
        m_endpoint = option(u"endpoint"_s, firstVariable({"AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL"}));
        m_region = option(u"region"_s, firstVariable({"AWS_REGION", "AWS_DEFAULT_REGION"}));
        if (m_region.isEmpty())
            m_region = u"us-east-1"_s;
    }

    Result<QByteArray> read(const QString& name, qint64 bytesMax) override {
        return call("GET", name, {}, {}, bytesMax);
    }
    Result<void> write(const QString& name, const QByteArray& bytes) override {
        TRY(call("PUT", name, {}, bytes, 0));
        return {};
    }
    Result<void> remove(const QString& name) override {
        if (const auto done = call("DELETE", name, {}, {}, 0); !done && done.error().code != ErrorCode::NotFound)
            return std::unexpected(done.error());
        return {};
    }

    Result<QList<StoredFile>> list(const QString& folder) override {
        QList<StoredFile> files;
        const QString prefix = m_prefix + folder;
        QSet<QString> usedTokens;
        for (QString token;;) {
            QByteArray query = "delimiter=%2F&list-type=2&prefix=" + QUrl::toPercentEncoding(prefix);
            if (!token.isEmpty())
                query += "&continuation-token=" + QUrl::toPercentEncoding(token);
            usedTokens.insert(token);
            const auto page = parseBucketPage(TRY(call("GET", {}, query, {}, kListBytesMax)), m_prefix, folder);
            if (!page || (!page->nextToken.isEmpty() && usedTokens.contains(page->nextToken)))
                return fail(ErrorCode::Invalid, m_name, Text::tr("the endpoint does not answer like S3"));
            files += page->files;
            token = page->nextToken;
            if (token.isEmpty())
                return files;
        }
    }

private:
    /// With a query, the request is about the bucket.
    Result<QByteArray> call(const char* method, const QString& name, const QByteArray& query, const QByteArray& body,
                            qint64 bytesMax) {
        const http::Limits limits{std::chrono::steady_clock::now() + 5min, -1, std::max<qint64>(bytesMax, 64 << 10)};
        const QString what = query.isEmpty() ? m_name + u'/' + name : m_name;
        const QByteArray target =
            query.isEmpty() ? '/' + QUrl::toPercentEncoding(m_prefix + name, "/") : QByteArray("/?" + query);
        const QByteArray digest = sha256Of(body);
        // A bucket with Object Lock insists on this.
        const QByteArray md5 =
            body.isEmpty() ? QByteArray() : QCryptographicHash::hash(body, QCryptographicHash::Md5).toBase64();
        auto client = takeClient();
        QString region;
        const auto send = [&]() -> Result<http::Response> {
            http::Request request{.url = {}, .method = method, .body = body, .mayRepeat = true};
            const auto credentials = TRY(prepare(request.url, region));
            request.url += QString::fromLatin1(target);
            request.headers = tokens::awsSignedHeaders(credentials, region, "s3", request.url,
                                                       QDateTime::currentDateTimeUtc(), method, digest, md5);
            request.headers.append("Content-Type:"); // libcurl would call the body a form.
            return client->send(request, limits);
        };
        const auto mayRepeat = [&](const Result<http::Response>& last) {
            if (!last)
                return last.error().code == ErrorCode::Unreachable;
            return last->status >= 500 || last->status == 429 || (last->status >= 300 && movesTo(*last, region));
        };
        const auto response = http::repeat(limits, {.most = 5, .firstPause = 200ms}, send, mayRepeat);
        {
            const std::scoped_lock lock(m_mutex);
            m_idle.push_back(std::move(client));
        }
        if (!response)
            return fail(response.error().code, what, response.error().why);
        return response->status / 100 == 2 ? Result<QByteArray>(response->body) : refusalOf(*response, what);
    }

    static std::unexpected<Error> refusalOf(const http::Response& response, const QString& what) {
        const auto [code, message] = parseBucketError(response.body);
        const QString why = u"%1 %2 (HTTP %3)"_s.arg(code, message, QString::number(response.status)).simplified();
        if (response.status == 401 || response.status == 403)
            return fail(ErrorCode::NotAuthorized, what,
                        Text::tr("%1; check the AWS credentials and what they may do").arg(why));
        return fail(code == u"NoSuchKey" ? ErrorCode::NotFound : ErrorCode::Storage, what, why);
    }

    /// S3 names a bucket's region when it is asked in another one.
    bool movesTo(const http::Response& response, const QString& asked) {
        static const QRegularExpression kRegion(u"^[a-z0-9-]+$"_s);
        const QString region = QString::fromLatin1(response.headers.value("x-amz-bucket-region"));
        if (region == asked || !region.contains(kRegion))
            return false;
        const std::scoped_lock lock(m_mutex);
        m_region = region;
        return true;
    }

    Result<tokens::AwsCredentials> prepare(QString& url, QString& region) {
        const std::scoped_lock lock(m_mutex);
        const auto soon = QDateTime::currentDateTimeUtc().addSecs(kCredentialsMarginSeconds);
        if (m_credentials.keyId.isEmpty() || (m_credentials.until.isValid() && m_credentials.until < soon)) {
            const auto found = tokens::awsCredentials(m_profile, tokens::AwsEnvironment::here(), tokens::patient(30s));
            if (!found)
                return fail(ErrorCode::AuthenticationFailed, m_name, found.error().why);
            m_credentials = *found;
        }
        region = m_region;
        const QString host = u"s3.%1.amazonaws.com%2"_s.arg(region, region.startsWith(u"cn-") ? u".cn"_s : QString());
        // Amazon's certificate does not cover a bucket's name that has dots.
        url = !m_endpoint.isEmpty()     ? QString(http::plainUrl(m_endpoint) + u'/' + m_bucket)
              : m_bucket.contains(u'.') ? u"https://%1/%2"_s.arg(host, m_bucket)
                                        : u"https://%1.%2"_s.arg(m_bucket, host);
        return m_credentials;
    }

    std::unique_ptr<http::Client> takeClient() {
        const std::scoped_lock lock(m_mutex);
        if (m_idle.empty()) {
            http::Endpoint endpoint;
            if (QFile bundle(qEnvironmentVariable("AWS_CA_BUNDLE"));
                bundle.exists() && bundle.open(QIODevice::ReadOnly))
                endpoint.tls.authorities.pem = bundle.readAll();
            return std::make_unique<http::Client>(endpoint);
        }
        auto client = std::move(m_idle.back());
        m_idle.pop_back();
        return client;
    }

    const QString m_name, m_bucket;
    QString m_prefix, m_profile, m_endpoint;
    std::mutex m_mutex; ///< Guards the members below.
    QString m_region;
    tokens::AwsCredentials m_credentials;
    std::vector<std::unique_ptr<http::Client>> m_idle;
};

} // namespace

std::unique_ptr<Place> openBucket(const QString& address) {
    return std::make_unique<Bucket>(address);
}

} // namespace models::backup
