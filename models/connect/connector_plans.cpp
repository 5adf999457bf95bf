#include "models/connect/connector_plans.h"

#include "models/changes/batch_change.h"
#include "models/changes/name_patterns.h"
#include "models/client/route_settings.h"
#include "models/connect/config_text.h"
#include "models/connect/responses.h"
#include "models/connect/secret_masking.h"
#include "models/connect/text.h"
#include "models/operations/shell_text.h"

#include <QJsonDocument>
#include <QUrl>

namespace models::connect {

using namespace Qt::StringLiterals;
using operations::Parameter;

namespace {
constexpr qsizetype kErrorsShownMax = 8;
} // namespace

Result<FoundConnector> findConnector(operations::Context& context, const QString& cluster, const QString& name) {
    auto* client = TRY(clientOf(context, cluster));
    const auto connector = TRY(client->describe(name));
    return FoundConnector{client, connector};
}

Result<WorkerInfo> workerOf(operations::Context& context, ConnectClient& client) {
    const auto worker =
        context.once(u"connect-worker:"_s + client.cluster().name, [&client] { return client.worker(); });
    const bool isHidden =
        !worker && (worker.error().code == ErrorCode::Unsupported || worker.error().code == ErrorCode::NotAuthorized);
    return isHidden ? WorkerInfo() : worker;
}

QString foreignClusterWarning(operations::Context& context, const ConnectCluster& cluster, const WorkerInfo& worker) {
    const auto clusters = context.backend<ConnectClusters>();
    const QString own = clusters && !worker.kafkaClusterId.isEmpty() ? (*clusters)->kafkaClusterId() : QString();
    if (own.isEmpty() || own == worker.kafkaClusterId)
        return {};
    return Text::tr("The Connect cluster %1 works for the Kafka cluster %2, but this connection leads to %3. Its "
                    "topics and groups are not the ones that you see here.")
        .arg(cluster.name, worker.kafkaClusterId, own);
}

Result<operations::Plan> startPlan(operations::Context& context, ConnectClient& client, const QString& subject) {
    const auto& cluster = client.cluster();
    const auto worker = TRY(workerOf(context, client));
    auto* clusters = TRY(context.backend<ConnectClusters>());
    operations::Plan plan;
    plan.servers = {{cluster.urls, worker.kafkaClusterId}};
    plan.target = plan.subject = subject;
    plan.linesOmitTarget = true;
    plan.result = {u"connectors"_s, subject, {{u"connect"_s, cluster.name}}, Text::tr("Open connector")};
    if (clusters->clusters().size() > 1 || (isAddress(cluster.name) && cluster.name != context.cluster().name))
        plan.consequences.append(Text::tr("This changes the Connect cluster %1.").arg(cluster.name));
    if (const QString warning = foreignClusterWarning(context, cluster, worker); !warning.isEmpty())
        plan.warnings.append(warning);
    plan.assumptions.append({u"connect-kafka:"_s + cluster.name,
                             worker.kafkaClusterId,
                             {},
                             Text::tr("%1 now works for another Kafka cluster").arg(cluster.name)});
    return plan;
}

Result<void> requireVersion(operations::Context& context, ConnectClient& client, int major, int minor,
                            const QString& what) {
    const auto worker = TRY(workerOf(context, client));
    if (isAtLeast(worker.version, major, minor))
        return {};
    return fail(ErrorCode::Unsupported, {},
                Text::tr("It takes Kafka Connect %1.%2 to %3, but the worker has version %4.")
                    .arg(QString::number(major), QString::number(minor), what, worker.version));
}

Result<QSet<QString>> validateForPlan(operations::Plan& plan, ConnectClient& client, const Config& config,
                                      const QStringList& changed, const QString& existing) {
    const auto validation = TRY(client.validate(config, existing));
    auto passwords = TRY(client.passwordsOf(config));
    QStringList errors;
    for (const auto& setting : validation.settings) {
        if (setting.type == u"PASSWORD" && config.contains(setting.name))
            passwords.insert(setting.name);
        for (const auto& error : setting.errors)
            errors.append(error.contains(setting.name) ? error : u"%1: %2"_s.arg(setting.name, error));
    }
    errors.removeDuplicates();
    if (const auto more = static_cast<int>(errors.size() - kErrorsShownMax); more > 0)
        errors = errors.first(kErrorsShownMax) << Text::tr("%n more error(s)", nullptr, more);
    if (!errors.isEmpty())
        return fail(ErrorCode::Invalid, {}, Text::tr("The settings are not valid. %1").arg(errors.join(u"; ")));
    for (auto unknown = validation.unknown.begin(); unknown != validation.unknown.end(); ++unknown)
        if (changed.contains(unknown.key()))
            plan.warnings.append(
                unknown->isEmpty()
                    ? Text::tr("The plugin does not declare %1, so it may have no effect.").arg(unknown.key())
                    : Text::tr("The plugin does not declare %1. Did you mean %2?").arg(unknown.key(), *unknown));
    return passwords;
}

QJsonObject changeJson(const QString& kind, const QString& cluster, const QString& name) {
    return {{u"kind"_s, kind}, {u"connect"_s, cluster}, {u"name"_s, name}};
}

QStringList commandWords(const QString& verb, const QString& cluster, const QString& name, const QStringList& options) {
    const QStringList all = options + (cluster.isEmpty() ? QStringList() : QStringList{u"--connect"_s, cluster});
    return QStringList{u"connector"_s, verb} +
           (name.startsWith(u'-') ? all + QStringList{u"--"_s, name} : QStringList{name} + all);
}

QString curlLine(const ConnectClient& client, const char* method, const QString& name, const QString& path,
                 const QString& data) {
    QString url = client.cluster().urls.value(0);
    if (!name.isEmpty())
        url += u"/connectors/"_s + QString::fromLatin1(QUrl::toPercentEncoding(name));
    QStringList words{u"curl"_s, u"-X"_s, QString::fromLatin1(method)};
    if (!data.isEmpty())
        words << u"-H"_s << u"Content-Type: application/json"_s << u"--data"_s << data;
    return operations::shellLine(words << url + path);
}

QString jsonLine(const QJsonObject& json) {
    return QString::fromUtf8(QJsonDocument(json).toJson(QJsonDocument::Compact));
}

QStringList settingOptions(const Config& config, const QSet<QString>& passwords) {
    QStringList options;
    bool hasSecrets = false;
    for (auto setting = config.begin(); setting != config.end(); ++setting) {
        if (maskedValue(setting.key(), *setting, passwords) == *setting)
            options << u"--set"_s << setting.key() + u'=' + *setting;
        else
            hasSecrets = true;
    }
    return hasSecrets ? options << u"--file"_s << u"<secrets.properties>"_s : options;
}

QStringList settingFacts(const Config& masked) {
    QStringList facts;
    for (auto setting = masked.begin(); setting != masked.end(); ++setting)
        facts.append(setting.key() + u'=' + *setting);
    return facts;
}

QString stateSummary(const Connector& connector) {
    if (connector.tasks.isEmpty())
        return titleOf(connector.state);
    return Text::tr("%1, %2 of %n task(s) running", nullptr, static_cast<int>(connector.tasks.size()))
        .arg(titleOf(connector.state), QString::number(connector.countTasks(State::Running)));
}

Parameter connectParameter() {
    return {.name = u"connect"_s,
            .help =
                Text::tr("The name of one of the connection's Connect clusters. On the command line, it may also be "
                         "the URL of a worker, which needs no Kafka cluster.")};
}

Parameter connectorParameter(bool repeated) {
    return {.name = u"connector"_s,
            .help = repeated ? Text::tr("The names of the connectors, or patterns such as 'test-*'.")
                             : Text::tr("The name of the connector."),
            .positional = true,
            .required = true,
            .repeated = repeated,
            .completion = Parameter::Names::Connectors};
}

operations::MakeChange forEachConnector(operations::Change (*make)(const QString&, const QString&,
                                                                   const operations::Arguments&)) {
    return [make](const operations::Arguments& arguments, operations::Context& context) -> Result<operations::Change> {
        const auto list = [&]() -> Result<QStringList> {
            auto* client = TRY(clientOf(context, arguments.text(u"connect"_s)));
            const auto connectors = TRY(client->connectors());
            QStringList all;
            for (const auto& connector : connectors)
                all.append(connector.name);
            return all;
        };
        const auto names = TRY(changes::expandPatterns(arguments.texts(u"connector"_s), list));
        QList<operations::Change> all;
        for (const auto& name : names)
            all.append(make(arguments.text(u"connect"_s), name, arguments));
        return changes::makeBatch(all);
    };
}

QList<Parameter> settingParameters() {
    return {{.name = u"file"_s,
             .type = Parameter::Type::File,
             .help = Text::tr("The settings, as JSON or as a .properties file. Put secrets here, because other users "
                              "of this computer can see arguments.")},
            {.name = u"set"_s, .help = Text::tr("A setting, as NAME=VALUE. It wins over the file."), .repeated = true}};
}

Result<Config> settingsOf(const operations::Arguments& arguments) {
    auto config = parseConfig(TRY(arguments.fileText(u"file"_s)));
    if (!config)
        return fail(ErrorCode::Invalid, u"--file"_s, config.error().why);
    if (arguments.has(u"file"_s) && config->isEmpty())
        return fail(ErrorCode::Invalid, u"--file"_s, Text::tr("The file contains no settings."));
    for (const auto& text : arguments.texts(u"set"_s)) {
        if (text.indexOf(u'=') <= 0) // The text is not repeated, because it may be a secret.
            return fail(ErrorCode::Invalid, u"--set"_s, Text::tr("Write each setting as NAME=VALUE."));
        config->insert(text.section(u'=', 0, 0).trimmed(), text.section(u'=', 1));
    }
    return config;
}

} // namespace models::connect
