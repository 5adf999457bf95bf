#include "models/deadletters/own_headers.h"

#include "models/base/file_writer.h"
#include "models/operations/operation.h"
#include "models/store/state_paths.h"

#include <QCoreApplication>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>

namespace models::deadletters {
namespace {

using namespace Qt::StringLiterals;
using Names = client::FailureHeaderNames;

struct OwnHeadersText {
    Q_DECLARE_TR_FUNCTIONS(DeadLetters)
};

/// One thing that a header can say.
struct HeaderRole {
    QString id; ///< Its key in JSON.
    QByteArray Names::* name;
    QString label;
    QString help;

    [[nodiscard]] QString parameter() const { return id + u"-header"_s; }
};

QList<HeaderRole> headerRoles() {
    return {{u"topic"_s, &Names::topic, OwnHeadersText::tr("Topic"),
             OwnHeadersText::tr("The header with the topic in which the message failed.")},
            {u"partition"_s, &Names::partition, OwnHeadersText::tr("Partition"),
             OwnHeadersText::tr("The header with the original's partition.")},
            {u"offset"_s, &Names::offset, OwnHeadersText::tr("Offset"),
             OwnHeadersText::tr("The header with the original's offset.")},
            {u"timestamp"_s, &Names::timestamp, OwnHeadersText::tr("Timestamp"),
             OwnHeadersText::tr("The header with the original's timestamp, in milliseconds.")},
            {u"exception"_s, &Names::exception, OwnHeadersText::tr("Exception"),
             OwnHeadersText::tr("The header with the type of the error, by which letters are grouped.")},
            {u"message"_s, &Names::message, OwnHeadersText::tr("Error text"),
             OwnHeadersText::tr("The header with the text of the error.")},
            {u"group"_s, &Names::group, OwnHeadersText::tr("Group"),
             OwnHeadersText::tr("The header with the consumer group that failed.")}};
}

QJsonObject namesToJson(const Names& names) {
    QJsonObject json;
    for (const auto& role : headerRoles())
        if (!(names.*role.name).isEmpty())
            json.insert(role.id, QString::fromUtf8(names.*role.name));
    return json;
}

Names namesFromJson(const QJsonObject& json) {
    Names names;
    for (const auto& role : headerRoles())
        names.*role.name = json[role.id].toString().toUtf8();
    return names;
}

QString ownHeadersPath() {
    return store::stateDirectory() + u"/failure-headers.json"_s;
}

Result<QList<Names>> readOwnHeaders() {
    QFile file(ownHeadersPath());
    if (!file.exists())
        return QList<Names>();
    const QString what = OwnHeadersText::tr("read %1").arg(file.fileName());
    if (!file.open(QIODevice::ReadOnly))
        return fail(ErrorCode::Storage, what, file.errorString());
    const auto document = QJsonDocument::fromJson(file.readAll());
    if (!document.isArray())
        return fail(ErrorCode::Corrupt, what,
                    OwnHeadersText::tr("it is damaged. Delete it, and name the headers again"));
    QList<Names> all;
    for (const auto& each : document.array())
        all.append(namesFromJson(each.toObject()));
    all.removeIf([](const Names& names) { return names.topic.isEmpty(); });
    return all;
}

/// The result is empty if no names with this header for the topic are saved.
Result<Names> savedNamesOf(const QByteArray& topicHeader) {
    for (const auto& names : TRY(readOwnHeaders()))
        if (names.topic == topicHeader)
            return names;
    return Names();
}

Result<operations::Change> changeOfHeaderArguments(const operations::Arguments& arguments, operations::Context&) {
    NameFailureHeaders change{{}, arguments.flag(u"forget"_s)};
    for (const auto& role : headerRoles())
        change.names.*role.name = arguments.bytes(role.parameter()).trimmed();
    return operations::Change(change);
}

} // namespace

Result<void> loadOwnHeaders() {
    client::setOwnFailureHeaders(TRY(readOwnHeaders()));
    return {};
}

QString adviceWithoutHeaders() {
    return OwnHeadersText::tr(
        "Kafka Connect writes failure headers only with errors.deadletterqueue.context.headers.enable=true. If your "
        "application writes its own, name them (samsa topic failure-headers).");
}

operations::ChangeType NameFailureHeaders::type() {
    return {.kinds = {{u"NameFailureHeaders"_s, OwnHeadersText::tr("Name failure headers")}},
            .needs = {.savedSettings = true}};
}

Result<NameFailureHeaders> NameFailureHeaders::fromJson(const QJsonObject& json) {
    return NameFailureHeaders{namesFromJson(json[u"names"].toObject()), json[u"forgets"].toBool()};
}

QJsonObject NameFailureHeaders::toJson() const {
    return {{u"kind"_s, u"NameFailureHeaders"_s}, {u"names"_s, namesToJson(names)}, {u"forgets"_s, forgets}};
}

QList<QStringList> NameFailureHeaders::commands() const {
    QStringList words = QString(kNameHeadersOperation).split(u' ');
    for (const auto& role : headerRoles())
        if (!(names.*role.name).isEmpty())
            words << u"--"_s + role.parameter() << QString::fromUtf8(names.*role.name);
    if (forgets)
        words << u"--forget"_s;
    return {words};
}

Result<operations::Plan> NameFailureHeaders::plan(operations::Context&) const {
    const QString header = QString::fromUtf8(names.topic);
    if (header.isEmpty())
        return fail(ErrorCode::Invalid, u"--topic-header"_s, OwnHeadersText::tr("it needs a name"));
    const Names before = TRY(savedNamesOf(names.topic));
    const Names after = forgets ? Names() : names;
    if (before == after)
        return fail(ErrorCode::NothingToDo, header,
                    forgets ? OwnHeadersText::tr("no failure headers are saved with this name")
                            : OwnHeadersText::tr("these failure headers are already saved"));
    operations::Plan plan;
    plan.target = header;
    if (forgets) {
        plan.title = OwnHeadersText::tr("Forget the failure header %1").arg(header);
        plan.action = OwnHeadersText::tr("Forget");
        plan.doneText = OwnHeadersText::tr("Forgot the failure header %1").arg(header);
        plan.headline =
            OwnHeadersText::tr("Messages with the header %1 will no longer count as dead letters.").arg(header);
        plan.warnings << OwnHeadersText::tr("They will no longer get the masks of the topics that they came from.");
    } else {
        plan.title = OwnHeadersText::tr("Name the failure header %1").arg(header);
        plan.action = OwnHeadersText::tr("Save");
        plan.doneText = OwnHeadersText::tr("Named the failure header %1").arg(header);
        plan.headline =
            OwnHeadersText::tr("Messages with the header %1 will count as dead letters, in every cluster.").arg(header);
        if (names.partition.isEmpty() || names.offset.isEmpty())
            plan.warnings << OwnHeadersText::tr("Without the partition and the offset, Samsa cannot fetch the "
                                                "originals, so it will send the letters themselves.");
    }
    for (const auto& role : headerRoles())
        if (before.*role.name != after.*role.name)
            plan.lines.append({role.label, QString::fromUtf8(before.*role.name), QString::fromUtf8(after.*role.name)});
    plan.details << OwnHeadersText::tr("The names are kept on this computer. No cluster is changed.");
    plan.expectation = operations::fingerprint({QString::fromUtf8(QJsonDocument(namesToJson(before)).toJson())});
    plan.undo = before.topic.isEmpty() ? NameFailureHeaders{{.topic = names.topic}, true} : NameFailureHeaders{before};
    plan.undoText = OwnHeadersText::tr("Undo restores the names as they are now.");
    return plan;
}

Result<QString> NameFailureHeaders::apply(const client::ApprovedPlan&, operations::Context&) const {
    QJsonArray all;
    for (const auto& saved : TRY(readOwnHeaders()))
        if (saved.topic != names.topic)
            all.append(namesToJson(saved));
    if (!forgets)
        all.append(namesToJson(names));
    TRY(writeFile(ownHeadersPath(), QJsonDocument(all).toJson()));
    TRY(loadOwnHeaders());
    return QString();
}

Result<operations::Verified> NameFailureHeaders::verify(const operations::Plan&, operations::Context&) const {
    const Names saved = TRY(savedNamesOf(names.topic));
    return operations::Verified{{}, saved == (forgets ? Names() : names)};
}

void declareOwnHeaders(operations::Registry& registry) {
    using operations::Parameter;
    QList<Parameter> parameters;
    for (const auto& role : headerRoles())
        parameters.append(
            {.name = role.parameter(), .help = role.help, .required = role.name == &Names::topic, .label = role.label});
    parameters.append({.name = u"forget"_s,
                       .type = Parameter::Type::Flag,
                       .help = OwnHeadersText::tr("Remove the saved names that have this header for the topic."),
                       .label = OwnHeadersText::tr("Forget these names")});
    registry.addChange<NameFailureHeaders>();
    registry.add({.id = kNameHeadersOperation,
                  .title = OwnHeadersText::tr("Name the headers of your own dead letters"),
                  .description = OwnHeadersText::tr("Lists, traces, masks and replays then treat messages with these "
                                                    "headers as dead letters. Numbers may be text or big-endian."),
                  .parameters = parameters,
                  .needs = {.savedSettings = true},
                  .examples = {{u"--topic-header"_s, u"failed-topic"_s, u"--partition-header"_s, u"failed-partition"_s,
                                u"--offset-header"_s, u"failed-offset"_s, u"--exception-header"_s, u"error-type"_s}},
                  .change = changeOfHeaderArguments,
                  .forAssistants = false}); // Forgetting a name takes masks away.
}

} // namespace models::deadletters
