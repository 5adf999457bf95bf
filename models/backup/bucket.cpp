// A place in S3, or in a service with its API. It needs PutObject, GetObject, ListObjectsV2 and DeleteObject.
#include "models/backup/bucket_settings.h"
#include "models/backup/bucket_xml.h"
#include "models/backup/text.h"
#include "models/http/client.h"
#include "models/tokens/aws_signature.h"

#include <QCryptographicHash>
#include <QLocale>
#include <QRegularExpression>
#include <QSet>
#include <QUrl>
#include <mutex>

namespace models::backup {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr qint64 kListBytesMax = 8 << 20;
constexpr qint64 kCredentialsMarginSeconds = 300;

struct BucketCall {
    const char* method = "GET";
    QString file = {};
    QByteArray query = {}; ///< With a query, the request is about the bucket.
    QByteArray body = {};
    qint64 bytesMax = 0;
    bool onlyIfAbsent = false;
};

/// Whether the same request may succeed if it is sent again.
bool isTransient(const Result<http::Response>& outcome) {
    if (!outcome)
        return outcome.error().code == ErrorCode::Unreachable || outcome.error().code == ErrorCode::TimedOut ||
               outcome.error().code == ErrorCode::TlsFailed;
    if (outcome->status >= 500 || outcome->status == 408 || outcome->status == 429)
        return outcome->status != 501;
    static const QStringList kCodes{
        u"RequestTimeout"_s,   u"RequestTimeoutException"_s,    u"PriorRequestNotComplete"_s,
        u"OperationAborted"_s, u"ConditionalRequestConflict"_s, u"SlowDown"_s,
        u"Throttling"_s,       u"ThrottlingException"_s,        u"RequestLimitExceeded"_s};
    return outcome->status >= 400 && kCodes.contains(parseBucketError(outcome->body).code);
}

/// The age at which a file that was just written will be deleted. S3 rounds the time up to the next midnight in UTC.
std::optional<int> expiryDaysIn(const http::Response& response) {
    static const QRegularExpression kDate(uR"(expiry-date="\w+, (\d+ \w+ \d+))"_s);
    const QString header = QString::fromLatin1(response.headers.value("x-amz-expiration"));
    const QDate date = QLocale::c().toDate(kDate.match(header).captured(1), u"d MMM yyyy"_s);
    if (!date.isValid())
        return std::nullopt;
    return std::max(0, static_cast<int>(QDateTime::currentDateTimeUtc().date().daysTo(date)) - 1);
}

class Bucket final : public Place {
public:
    Bucket(const QString& address, int stopFd)
        : m_name(address.section(u'?', 0, 0))
        , m_prefix(m_name.section(u'/', 3))
        , m_stopFd(stopFd)
        , m_settings(bucketSettings(address, tokens::AwsEnvironment::here())) {
        m_prefix += m_prefix.isEmpty() ? ""_L1 : "/"_L1;
    }

    Result<QByteArray> read(const QString& name, qint64 bytesMax) override {
        return call({.file = name, .bytesMax = bytesMax});
    }
    Result<void> write(const QString& name, const QByteArray& bytes) override {
        TRY(call({.method = "PUT", .file = name, .body = bytes}));
        return {};
    }
    Result<void> create(const QString& name, const QByteArray& bytes) override {
        const BucketCall put{.method = "PUT", .file = name, .body = bytes, .onlyIfAbsent = true};
        const auto response = TRY(exchange(put));
        if (response.status == 400 || response.status == 501) // The service has no conditional writes.
            return write(name, bytes);
        if (response.status / 100 != 2 && response.status != 412)
            return refusalOf(response, subjectOf(put));
        return {};
    }
    Result<void> remove(const QString& name) override {
        if (const auto done = call({.method = "DELETE", .file = name});
            !done && done.error().code != ErrorCode::NotFound)
            return std::unexpected(done.error());
        return {};
    }
    BucketRules rules() override {
        const std::scoped_lock lock(m_mutex);
        return m_rules;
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
            const auto page = parseBucketPage(TRY(call({.query = query, .bytesMax = kListBytesMax})), m_prefix, folder);
            if (!page || (!page->nextToken.isEmpty() && usedTokens.contains(page->nextToken)))
                return fail(ErrorCode::Invalid, m_name, Text::tr("the endpoint does not answer like S3"));
            files += page->files;
            token = page->nextToken;
            if (token.isEmpty())
                return files;
        }
    }

private:
    [[nodiscard]] QString subjectOf(const BucketCall& what) const {
        return what.query.isEmpty() ? QString(m_name + u'/' + what.file) : m_name;
    }

    Result<QByteArray> call(const BucketCall& what) {
        const auto response = TRY(exchange(what));
        return response.status / 100 == 2 ? Result<QByteArray>(response.body) : refusalOf(response, subjectOf(what));
    }

    /// Repeats the request while its failure may pass, and returns the last response whatever its status.
    Result<http::Response> exchange(const BucketCall& what) {
        const bool wasStopped = m_stopFd >= 0 && platform::waitFor(m_stopFd, platform::kReadable, 0);
        const http::Limits limits{std::chrono::steady_clock::now() + (wasStopped ? 3s : 300s),
                                  wasStopped ? -1 : m_stopFd, std::max<qint64>(what.bytesMax, 64 << 10)};
        const QByteArray target = what.query.isEmpty()
                                      ? QByteArray('/' + QUrl::toPercentEncoding(m_prefix + what.file, "/"))
                                      : QByteArray("/?" + what.query);
        const QByteArray digest = sha256Of(what.body);
        // A bucket with Object Lock insists on this.
        const QByteArray md5 = what.body.isEmpty()
                                   ? QByteArray()
                                   : QCryptographicHash::hash(what.body, QCryptographicHash::Md5).toBase64();
        auto client = TRY(takeClient());
        QString region;
        const auto send = [&]() -> Result<http::Response> {
            http::Request request{.url = {}, .method = what.method, .body = what.body, .mayRepeat = true};
            const auto credentials = TRY(prepare(request.url, region));
            request.url += QString::fromLatin1(target);
            request.headers = tokens::awsSignedHeaders(credentials, region, "s3", request.url,
                                                       QDateTime::currentDateTimeUtc(), what.method, digest, md5);
            request.headers.append("Content-Type:"); // libcurl would call the body a form.
            if (what.onlyIfAbsent)
                request.headers.append("If-None-Match: *");
            return client->send(request, limits);
        };
        const auto mayRepeat = [&](const Result<http::Response>& last) {
            return isTransient(last) || (last && last->status >= 300 && movesTo(*last, region));
        };
        auto response = http::repeat(limits, {.most = 5, .firstPause = 200ms}, send, mayRepeat);
        const std::scoped_lock lock(m_mutex);
        m_idle.push_back(std::move(client));
        if (!response && (wasStopped || response.error().code == ErrorCode::Cancelled))
            return fail(ErrorCode::Cancelled, {}, Text::tr("it was stopped; run it again to continue"));
        if (!response)
            return fail(response.error().code, subjectOf(what), response.error().why);
        noteRules(what, *response);
        return response;
    }

    /// The caller holds m_mutex.
    void noteRules(const BucketCall& what, const http::Response& response) {
        if (std::string_view(what.method) == "PUT") {
            if (const auto days = expiryDaysIn(response))
                m_rules.expiryDays = std::min(*days, m_rules.expiryDays.value_or(*days));
        } else if (response.headers.value("x-amz-delete-marker") == "true" ||
                   response.headers.value("x-amz-version-id", "null") != "null") {
            m_rules.keepsVersions = true;
        }
    }

    static std::unexpected<Error> refusalOf(const http::Response& response, const QString& what) {
        const auto [code, message] = parseBucketError(response.body);
        if (code == u"InvalidObjectState")
            return fail(ErrorCode::Busy, what,
                        Text::tr("the bucket has archived it; retrieve the backup's files from the archive first, for "
                                 "example with 'aws s3api restore-object'"));
        const QString why = u"%1 %2 (HTTP %3)"_s.arg(code, message, QString::number(response.status)).simplified();
        if (response.status == 401 || response.status == 403)
            return fail(ErrorCode::NotAuthorized, what,
                        Text::tr("%1; check the AWS credentials and what they may do").arg(why));
        return fail(code == u"NoSuchKey" ? ErrorCode::NotFound : ErrorCode::Storage, what, why);
    }

    /// S3 names a bucket's region when it is asked in another one.
    bool movesTo(const http::Response& response, const QString& asked) {
        const QString region = QString::fromLatin1(response.headers.value("x-amz-bucket-region"));
        if (region == asked || !isRegion(region))
            return false;
        const std::scoped_lock lock(m_mutex);
        m_settings->region = region;
        return true;
    }

    Result<tokens::AwsCredentials> prepare(QString& url, QString& region) {
        const std::scoped_lock lock(m_mutex);
        const auto soon = QDateTime::currentDateTimeUtc().addSecs(kCredentialsMarginSeconds);
        if (m_credentials.keyId.isEmpty() || (m_credentials.until.isValid() && m_credentials.until < soon)) {
            const auto found = tokens::awsCredentials(m_settings->profile, tokens::AwsEnvironment::here(),
                                                      tokens::patient(30s, m_stopFd));
            if (!found)
                return fail(found.error().code == ErrorCode::Cancelled ? ErrorCode::Cancelled
                                                                       : ErrorCode::AuthenticationFailed,
                            m_name, found.error().why);
            m_credentials = *found;
        }
        region = m_settings->region;
        url = m_settings->url();
        return m_credentials;
    }

    /// Each request begins here, so none is sent with settings that cannot be used.
    Result<std::unique_ptr<http::Client>> takeClient() {
        const std::scoped_lock lock(m_mutex);
        if (!m_settings)
            return std::unexpected(m_settings.error());
        if (m_idle.empty())
            return std::make_unique<http::Client>(http::Endpoint{.tls = {.authorities = {m_settings->authorities}}});
        auto client = std::move(m_idle.back());
        m_idle.pop_back();
        return client;
    }

    const QString m_name;
    QString m_prefix;
    const int m_stopFd;
    std::mutex m_mutex; ///< Guards the members below.
    Result<BucketSettings> m_settings;
    BucketRules m_rules;
    tokens::AwsCredentials m_credentials;
    std::vector<std::unique_ptr<http::Client>> m_idle;
};

} // namespace

std::unique_ptr<Place> openBucket(const QString& address, int stopFd) {
    return std::make_unique<Bucket>(address, stopFd);
}

} // namespace models::backup
