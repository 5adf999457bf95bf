#include "models/connections/connection_text.h"

#include "models/client/env_settings.h"
#include "models/client/properties_file.h"
#include "models/client/server_prefixes.h"
#include "models/connections/connection_form.h"
#include "models/connections/services.h"
#include "models/connections/text.h"
#include "models/http/endpoint.h"

#include <QRegularExpression>
#include <QUrl>

namespace models::connections {
namespace {

QString what() { return Text::tr("pasted text"); }

Result<PastedConnection> eventHubs(const QString& line) {
    static const QRegularExpression endpoint(QStringLiteral("Endpoint=sb://([^/;]+)/?"), QRegularExpression::CaseInsensitiveOption);
    const auto match = endpoint.match(line);
    if (!match.hasMatch() || !line.contains(QLatin1String("SharedAccessKey="), Qt::CaseInsensitive))
        return fail(ErrorCode::Invalid, what(), Text::tr("an Event Hubs connection string has Endpoint=sb://…, SharedAccessKeyName and SharedAccessKey"));
    PastedConnection pasted;
    pasted.service = QStringLiteral("eventhubs");
    pasted.config.bootstrapServers = match.captured(1) + QStringLiteral(":9093");
    applyService(pasted.service, pasted.config);
    pasted.config.set(QStringLiteral("sasl.username"), QStringLiteral("$ConnectionString"));
    pasted.config.set(QStringLiteral("sasl.password"), line.trimmed());
    if (line.contains(QLatin1String("EntityPath="), Qt::CaseInsensitive))
        pasted.note = Text::tr("This key is for a single event hub. The others will not be visible.");
    return pasted;
}

Result<PastedConnection> heroku(const QString& text) {
    const auto all = client::variablesIn(text);
    QString prefix; // KAFKA, or HEROKU_KAFKA_COBALT
    for (auto it = all.begin(); it != all.end(); ++it)
        if (it.key().endsWith(QLatin1String("_TRUSTED_CERT")) && all.contains(it.key().chopped(13) + QStringLiteral("_URL")))
            prefix = it.key().chopped(13);
    if (prefix.isEmpty())
        return fail(ErrorCode::Invalid, what(),
                    Text::tr("KAFKA_URL and KAFKA_TRUSTED_CERT are both required: paste both"));
    const auto value = [&](const char* name) {
        return all.value(prefix + QLatin1String(name)).replace(QLatin1String("\\n"), QLatin1String("\n"));
    };
    PastedConnection pasted;
    pasted.service = QStringLiteral("heroku");
    pasted.config.bootstrapServers = client::withoutPrefixes(value("_URL"));
    applyService(pasted.service, pasted.config);
    pasted.config.set(QStringLiteral("ssl.ca.pem"), value("_TRUSTED_CERT"));
    pasted.config.set(QStringLiteral("ssl.certificate.pem"), value("_CLIENT_CERT"));
    pasted.config.set(QStringLiteral("ssl.key.pem"), value("_CLIENT_CERT_KEY"));
    if (const QString names = value("_PREFIX"); !names.isEmpty())
        pasted.note = Text::tr("Topic and group names on this plan start with %1").arg(names);
    return pasted;
}

/// What is left out, for people: names, at most a few.
QString leftOut(const QStringList& names) {
    constexpr qsizetype kShown = 20;
    const QString some = names.mid(0, kShown).join(QStringLiteral(", "));
    return names.size() > kShown
               ? Text::tr("Not used here: %1 and %n more.", nullptr, static_cast<int>(names.size() - kShown)).arg(some)
               : Text::tr("Not used here: %1.").arg(some);
}

Result<PastedConnection> properties(const QString& text, const QProcessEnvironment& environment, const QString& path) {
    auto read = client::readProperties(text, environment, path);
    if (const auto problem = read.firstProblem(true); problem && read.config == client::ClientConfig())
        return std::unexpected(*problem);
    if (read.config == client::ClientConfig())
        return fail(ErrorCode::Invalid, what(),
                    Text::tr("it has no setting for Kafka, such as bootstrap.servers, spring.kafka.bootstrap-servers "
                             "or KAFKA_BOOTSTRAP_SERVERS"));
    PastedConnection pasted;
    for (const auto* map : {&read.config.properties, &read.config.secrets})
        for (auto it = map->begin(); it != map->end(); ++it)
            if (const QString why = refusedSetting(it.key(), it.value()); !why.isEmpty())
                return fail(ErrorCode::Invalid, it.key(), why);
    // The form would put its default in the place of a mechanism that it does not know.
    if (const QString mechanism = read.config.properties.value(QStringLiteral("sasl.mechanisms"));
        read.config.properties.value(QStringLiteral("security.protocol")).startsWith(u"sasl", Qt::CaseInsensitive) &&
        !mechanism.isEmpty() && nameOf(formOf(read.config).mechanism).compare(mechanism, Qt::CaseInsensitive) != 0)
        return fail(ErrorCode::Invalid, what(), Text::tr("%1 is not a SASL mechanism that Samsa knows").arg(mechanism));
    QStringList notes;
    for (const auto& problem : read.problems)
        notes.append(QStringLiteral("%1: %2.").arg(problem.what, problem.why));
    notes += read.notes;
    if (!read.ignored.isEmpty())
        notes.append(leftOut(read.ignored));
    pasted.config = read.config;
    if (pasted.config.servers().isEmpty())
        notes.prepend(Text::tr("The text contains no bootstrap servers. Enter them manually."));
    pasted.note = notes.join(u' ');
    return pasted;
}

Result<PastedConnection> serversOnly(const QString& text) {
    PastedConnection pasted;
    pasted.config.bootstrapServers = text;
    TRY(client::applyPrefixes(pasted.config));
    static const QRegularExpression server(QStringLiteral("^(\\[[0-9A-Fa-f:.]+\\]|[^:\\[\\]]+)(:\\d{1,5})?$"));
    for (const auto& one : pasted.config.servers())
        if (!server.match(one).hasMatch() || (!one.contains(u':') && !one.contains(u'.')))
            return fail(ErrorCode::Invalid, what(), Text::tr("this is neither host:port nor NAME=VALUE lines"));
    return pasted;
}

} // namespace

QString refusedSetting(const QString& name, const QString& value) {
    static const QStringList runsCode{QStringLiteral("plugin.library.paths"), QStringLiteral("sasl.kerberos.kinit.cmd"), QStringLiteral("ssl.engine.location"),
        QStringLiteral("ssl.engine.id"), QStringLiteral("ssl.providers")};
    const QString clean = name.section(u'\0', 0, 0).trimmed().toLower(); // librdkafka ends a name at a NUL.
    if (runsCode.contains(clean))
        return Text::tr("%1 would run code on this computer and is not accepted").arg(clean);
    if (clean == QLatin1String("provider.url") && !value.isEmpty() && !http::isSafeUrl(value.trimmed()))
        return Text::tr("the provider's URL must start with https://");
    if (clean == QLatin1String("enable.sasl.oauthbearer.unsecure.jwt"))
        return Text::tr("unsigned tokens are not supported");
    if (!client::ClientConfig::isSafeForKinit(clean, value.trimmed()))
        return Text::tr("%1 can contain only letters, digits and . _ / @ : + - because it is used in a command")
            .arg(clean);
    if (clean == QLatin1String("sasl.oauthbearer.token.endpoint.url")) {
        const QUrl url(value);
        const bool near = url.host() == QLatin1String("localhost") || url.host() == QLatin1String("127.0.0.1") || url.host() == QLatin1String("::1");
        if (url.scheme() != QLatin1String("https") && !(url.scheme() == QLatin1String("http") && near))
            return Text::tr("the token endpoint URL must start with https://");
    }
    return {};
}

Result<PastedConnection> parsePasted(const QString& text, const QProcessEnvironment& environment, const QString& path) {
    const QString clean = QString(text)
                              .remove(QChar(0xFEFF))
                              .replace(QLatin1String("\r\n"), QLatin1String("\n"))
                              .replace(u'\r', u'\n')
                              .trimmed();
    if (clean.isEmpty())
        return fail(ErrorCode::Invalid, what(), Text::tr("it is empty"));
    static const QRegularExpression herokuName(QStringLiteral("(^|\\n)(export\\s+)?[A-Z][A-Z0-9_]*_TRUSTED_CERT="));
    // Java also takes a colon or a space for the equals sign.
    static const QRegularExpression setting(QStringLiteral(
        R"((^|\n)\s*(spring[a-z.-]*|bootstrap\.servers|security\.protocol|sasl\.[a-z.]+|ssl\.[a-z.]+)[\s:]|)"
        R"((^|\n)["']?(%[a-z,-]+|quarkus|kafka|mp)[a-z.-]*["']?:\s)"));
    Result<PastedConnection> pasted;
    if (clean.startsWith(QLatin1String("Endpoint=sb://"), Qt::CaseInsensitive))
        pasted = eventHubs(clean);
    else if (herokuName.match(clean).hasMatch())
        pasted = heroku(clean);
    else if (clean.contains(u'=') || setting.match(clean).hasMatch())
        pasted = properties(text, environment, path); // YAML needs the indentation of its first line.
    else
        pasted = serversOnly(clean);
    if (!pasted)
        return pasted;
    auto complete = pasted->config;
    if (complete == client::ClientConfig())
        return fail(ErrorCode::Invalid, what(), Text::tr("this is neither host:port nor NAME=VALUE lines"));
    if (complete.servers().isEmpty())
        complete.bootstrapServers =
            QStringLiteral("b-1.kafka.us-east-1.amazonaws.com"); // still to be filled in; the rest can be judged, also
                                                                 // where a name says the region
    TRY(complete.check());
    if (pasted->service.isEmpty())
        pasted->service = serviceOf(pasted->config.bootstrapServers);
    return pasted;
}

} // namespace models::connections
