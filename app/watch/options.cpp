#include "app/watch/options.h"

#include "app/watch/exposition.h"
#include "models/base/file_text.h"
#include "models/base/moment.h"
#include "models/connect/connect_settings.h"

#include <QFile>
#include <QRegularExpression>

namespace app::watch {

using namespace models;
using namespace models::alerts;
using namespace Qt::StringLiterals;

namespace {

constexpr qint64 kSecretFileBytesMax = 65'536;

auto badOption(const std::string& option, const QString& why) {
    return fail(ErrorCode::Invalid, QString::fromStdString(option), why);
}

/// Reads a secret from the file, if one is named, or else from the variable.
Result<QString> takeSecret(const std::string& option, const QString& path, const char* variable) {
    QString inherited = qEnvironmentVariable(variable);
    qunsetenv(variable); // ssh and kinit must not inherit it
    if (path.isEmpty())
        return inherited;
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) // the name is not repeated: it may be the secret, passed by mistake
        return badOption(option, file.errorString());
    return QString::fromUtf8(models::convertedIfMarked(file.read(kSecretFileBytesMax)));
}

Result<std::optional<Webhook>> webhookOf(const Arguments& given) {
    const QString file = given.text(u"webhook-file"_s), headersFile = given.text(u"webhook-headers-file"_s);
    const QString format = given.text(u"webhook-format"_s), heartbeat = given.text(u"heartbeat"_s);
    const QString url = TRY(takeSecret("--webhook-file", file, "SAMSA_WEBHOOK_URL"));
    const QString headers = TRY(takeSecret("--webhook-headers-file", headersFile, "SAMSA_WEBHOOK_HEADERS"));
    Webhook webhook{PayloadFormat::Json, url.trimmed()};
    if (file.isEmpty() && webhook.url.isEmpty()) {
        if (given.has(u"test-webhook"_s) || !format.isEmpty() || !headersFile.isEmpty() || !heartbeat.isEmpty())
            return badOption("webhook", u"set SAMSA_WEBHOOK_URL or use --webhook-file"_s);
        return std::nullopt;
    }
    TRY(checkWebhookUrl(webhook.url));
    webhook.headers = TRY(parseWebhookHeaders(headers));
    webhook.heartbeatMs = TRY(parseHeartbeat(heartbeat));
    if (format.isEmpty())
        webhook.format = formatForUrl(webhook.url);
    else if (format != u"json")
        webhook.format = format == u"slack" ? PayloadFormat::Slack : PayloadFormat::Teams;
    return webhook;
}

Result<MetricsSettings> metricsSettingsOf(const Arguments& given) {
    static const QRegularExpression address(uR"(^(?:(?:\[([^\]]+)\]|([^:\s]*)):)?(\d{1,5})\z)"_s);
    static const QRegularExpression labelName(uR"(^(?!__)[a-zA-Z_][a-zA-Z0-9_]*\z)"_s);
    const auto match = address.match(given.text(u"metrics"_s));
    const auto port = match.captured(3).toUShort();
    if (port == 0)
        return badOption("--metrics", u"expected HOST:PORT, such as localhost:9308 or 0.0.0.0:9308"_s);
    QString host = match.captured(1) + match.captured(2);
    if (host.isEmpty()) // ":9308" means all addresses, as it does for Prometheus's exporters.
        host = given.text(u"metrics"_s).startsWith(u':') ? u"0.0.0.0"_s : u"localhost"_s;
    MetricsSettings settings{host.toStdString(), port};
    for (const auto& text : given.texts(u"metrics-label"_s)) {
        const QString name = text.section(u'=', 0, 0);
        const QString value = text.section(u'=', 1);
        if (!labelName.match(name).hasMatch() || value.isEmpty())
            return badOption(
                "--metrics-label",
                u"expected NAME=VALUE, such as cluster=prod; a name has letters, digits and underscores"_s);
        if (isOwnLabel(name))
            return badOption("--metrics-label",
                             u"the metrics use the label '%1' themselves; choose another"_s.arg(name));
        if (settings.labels.contains(name))
            return badOption("--metrics-label", u"'%1' is given twice"_s.arg(name));
        settings.labels.insert(name, value);
    }
    return settings;
}

} // namespace

Result<Settings> settingsOf(const Arguments& given) {
    Settings settings;
    settings.name = given.text(u"name"_s);
    if (const QString url = given.text(u"connect"_s); !url.isEmpty() && !connect::isAddress(url))
        return badOption("--connect",
                         u"expected a URL; the connection's own Connect clusters are watched without it"_s);
    settings.webhook = TRY(webhookOf(given));
    if (given.has(u"no-alerts"_s) && settings.webhook)
        return badOption("--no-alerts", u"a webhook is set, but without alerts nothing would be posted to it"_s);
    if (!given.text(u"metrics"_s).isEmpty() || given.has(u"no-alerts"_s) || given.has(u"metrics-label"_s)) {
        if (given.has(u"once"_s) || given.has(u"test-webhook"_s))
            return badOption("--metrics", u"it cannot be combined with --once or --test-webhook"_s);
        settings.metrics = TRY(metricsSettingsOf(given));
    }
    if (given.has(u"state"_s)) {
        const QString interval = given.has(u"state-interval"_s) ? given.text(u"state-interval"_s) : u"10s"_s;
        settings.stateIntervalMs = parseDuration(interval).value_or(0);
        if (settings.stateIntervalMs < 1000 || settings.stateIntervalMs > 86'400'000)
            return badOption("--state-interval", u"expected a duration from 1s to 1d"_s);
    }
    return settings;
}

} // namespace app::watch
