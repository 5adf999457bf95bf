#include "models/connections/local_services.h"

#include "models/base/file_writer.h"
#include "models/connections/text.h"
#include "models/store/state_paths.h"

#include <QFileInfo>
#include <QJsonDocument>

namespace models::connections {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 kServicesFileBytesMax = 1 << 20;

QString servicesFileOf(const QString& clusterName) {
    return u"%1/services/%2.json"_s.arg(store::stateDirectory(), clusterName);
}

QJsonObject urlsToJson(const ServiceUrls& urls) {
    QJsonObject json;
    for (const auto& [name, url] : urls.asKeyValueRange())
        json.insert(name, url);
    return json;
}

Result<ServiceUrls> urlsFromJson(const QJsonObject& json) {
    ServiceUrls urls;
    for (auto it = json.begin(); it != json.end(); ++it)
        urls.insert(it.key(), it.value().toString());
    TRY(checkServiceUrls(urls));
    return urls;
}

Result<QString> localClusterOf(const operations::Context& context) {
    if (!context.cluster().local)
        return fail(ErrorCode::Unsupported, context.cluster().name,
                    Text::tr("this is only for local clusters; a saved connection has these addresses in its settings, "
                             "which samsa connection edit changes"));
    return context.cluster().name;
}

/// A damaged file counts as empty, so that setting the addresses repairs it.
ServiceUrls currentUrlsOf(const QString& clusterName) {
    return readLocalServices(clusterName).value_or(ServiceUrls());
}

Result<operations::Change> servicesToSet(const operations::Arguments& arguments, const operations::Context& context) {
    const auto given = TRY(serviceUrlsFrom(arguments));
    const bool clears = arguments.flag(u"clear"_s);
    if (given.isEmpty() && !clears)
        return fail(ErrorCode::Invalid, u"--connect-url"_s,
                    Text::tr("give --connect-url, --ksql-url, --prometheus-url or --clear"));
    const QString cluster = TRY(localClusterOf(context));
    ServiceUrls urls = clears ? ServiceUrls() : currentUrlsOf(cluster);
    urls.insert(given);
    return operations::Change(SetLocalServices{urls});
}

} // namespace

Result<ServiceUrls> readLocalServices(const QString& clusterName) {
    QFile file(servicesFileOf(clusterName));
    if (!file.exists())
        return ServiceUrls();
    if (!file.open(QIODevice::ReadOnly))
        return fail(ErrorCode::Storage, file.fileName(), file.errorString());
    const auto document = QJsonDocument::fromJson(file.read(kServicesFileBytesMax));
    auto urls = urlsFromJson(document.object());
    if (!document.isObject() || !urls)
        return fail(ErrorCode::Corrupt, file.fileName(),
                    Text::tr("the file is damaged; set the addresses again with samsa connection set-services"));
    return urls;
}

Result<void> addLocalServices(const QString& clusterName, client::ClientConfig& config) {
    config.properties.insert(TRY(readLocalServices(clusterName)));
    return {};
}

operations::ChangeType SetLocalServices::type() {
    return {.kinds = {{u"SetLocalServices"_s, Text::tr("Set service addresses")}}, .needs = {.savedSettings = true}};
}

Result<SetLocalServices> SetLocalServices::fromJson(const QJsonObject& json) {
    const auto read = urlsFromJson(json[u"urls"].toObject());
    if (!json[u"urls"].isObject() || !read)
        return fail(ErrorCode::Corrupt, u"SetLocalServices"_s, Text::tr("the stored change is incomplete"));
    return SetLocalServices{*read};
}

QJsonObject SetLocalServices::toJson() const {
    return {{u"kind"_s, u"SetLocalServices"_s}, {u"urls"_s, urlsToJson(urls)}};
}

QList<QStringList> SetLocalServices::commands() const {
    auto settings = urls;
    return {QStringList{u"connection"_s, u"set-services"_s, u"--clear"_s} + takeServiceOptions(settings)};
}

Result<operations::Plan> SetLocalServices::plan(operations::Context& context) const {
    const QString cluster = TRY(localClusterOf(context));
    TRY(checkServiceUrls(urls));
    const auto stored = readLocalServices(cluster);
    if (stored == urls)
        return fail(ErrorCode::NothingToDo, cluster, Text::tr("it already has these addresses"));
    const auto before = stored.value_or(ServiceUrls());

    operations::Plan plan;
    plan.title = Text::tr("Set the service addresses of %1").arg(cluster);
    plan.action = Text::tr("Save addresses");
    plan.doneText = Text::tr("Saved the service addresses of %1").arg(cluster);
    plan.headline = Text::tr("Samsa will use these addresses for the services of %1.").arg(cluster);
    plan.target = plan.subject = cluster;
    auto both = before;
    both.insert(urls);
    for (const auto& name : both.keys())
        if (before.value(name) != urls.value(name))
            plan.lines.append({name, before.value(name), urls.value(name)});
    plan.consequences.append(Text::tr("The window and commands use these addresses. Samsa does not start or stop the "
                                      "servers behind them."));
    plan.expectation = operations::fingerprint(QStringList{u"local services"_s} + before.keys() + before.values());
    plan.undo = SetLocalServices{before};
    plan.undoText = Text::tr("Restore the previous addresses.");
    return plan;
}

Result<QString> SetLocalServices::apply(const client::ApprovedPlan&, operations::Context& context) const {
    const QString path = servicesFileOf(TRY(localClusterOf(context)));
    TRY(makeFolder(QFileInfo(path).path()));
    TRY(writeFile(path, QJsonDocument(urlsToJson(urls)).toJson()));
    return QString();
}

Result<operations::Verified> SetLocalServices::verify(const operations::Plan&, operations::Context& context) const {
    const auto stored = TRY(readLocalServices(context.cluster().name));
    return operations::Verified{stored.isEmpty() ? Text::tr("no addresses") : stored.values().join(u", "_s),
                                stored == urls};
}

void declareLocalServices(operations::Registry& registry) {
    registry.addChange<SetLocalServices>();
    registry.add({.id = u"connection set-services"_s,
                  .title = Text::tr("Give a local cluster the addresses of Kafka Connect, ksqlDB and Prometheus"),
                  .description = Text::tr("The window and commands then use them for this cluster. Addresses that you "
                                          "do not name stay as they are."),
                  .parameters = {connectUrlParameter(),
                                 ksqlUrlParameter(),
                                 prometheusUrlParameter(),
                                 prometheusSelectorParameter(),
                                 {.name = u"clear"_s,
                                  .type = operations::Parameter::Type::Flag,
                                  .help = Text::tr("Remove all other addresses.")}},
                  .needs = {.savedSettings = true},
                  .examples = {{u"--connect-url"_s, u"http://localhost:8083"_s}, {u"--clear"_s}},
                  .change = servicesToSet,
                  .forAssistants = false});
}

} // namespace models::connections
