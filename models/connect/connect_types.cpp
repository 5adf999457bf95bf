#include "models/connect/connect_types.h"

#include "models/connect/text.h"

#include <QJsonDocument>
#include <algorithm>
#include <utility>

namespace models::connect {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kCauseLengthMax = 300;

QString compactJson(const QJsonObject& object) {
    return QString::fromUtf8(QJsonDocument(object).toJson(QJsonDocument::Compact));
}

} // namespace

QString idOf(State state) {
    static const QStringList ids{u"failed"_s,     u"degraded"_s, u"unassigned"_s, u"no-tasks"_s, u"unknown"_s,
                                 u"restarting"_s, u"starting"_s, u"paused"_s,     u"stopped"_s,  u"running"_s};
    return ids.at(static_cast<int>(state));
}

QString idOf(ConnectorType type) {
    return type == ConnectorType::Source ? u"source"_s : type == ConnectorType::Sink ? u"sink"_s : u"unknown"_s;
}

QString titleOf(State state) {
    switch (state) {
    case State::Failed:
        return Text::tr("Failed");
    case State::Degraded:
        return Text::tr("Degraded");
    case State::Unassigned:
        return Text::tr("Unassigned");
    case State::NoTasks:
        return Text::tr("No tasks");
    case State::Unknown:
        return Text::tr("Unknown");
    case State::Restarting:
        return Text::tr("Restarting");
    case State::Starting:
        return Text::tr("Starting");
    case State::Paused:
        return Text::tr("Paused");
    case State::Stopped:
        return Text::tr("Stopped");
    case State::Running:
        return Text::tr("Running");
    }
    std::unreachable();
}

QString titleOf(ConnectorType type) {
    return type == ConnectorType::Source ? Text::tr("Source")
           : type == ConnectorType::Sink ? Text::tr("Sink")
                                         : Text::tr("Unknown");
}

CellState cellStateOf(State state) {
    if (state <= State::Degraded)
        return CellState::Error;
    if (state <= State::Unknown)
        return CellState::Warning;
    if (state <= State::Starting)
        return CellState::Busy;
    return state == State::Running ? CellState::Normal : CellState::Quiet;
}

bool isTrouble(State state) {
    return state <= State::NoTasks;
}

int Connector::countTasks(State wanted) const {
    return static_cast<int>(std::ranges::count(tasks, wanted, &Task::state));
}

QString Connector::firstTrace() const {
    if (ownState == State::Failed && !trace.isEmpty())
        return trace;
    const auto failed = std::ranges::find(tasks, State::Failed, &Task::state);
    return failed == tasks.end() || failed->trace.isEmpty() ? trace : failed->trace;
}

QString Connector::group() const {
    if (type != ConnectorType::Sink)
        return {};
    return config.value(u"consumer.override.group.id"_s, u"connect-"_s + (cloudId.isEmpty() ? name : cloudId));
}

QStringList Connector::configuredTopics() const {
    const QString listed = type == ConnectorType::Source ? config.value(u"topic"_s, config.value(u"kafka.topic"_s))
                                                         : config.value(u"topics"_s);
    QStringList names;
    for (const auto& each : listed.split(u','))
        if (const QString topic = each.trimmed(); !topic.isEmpty() && !topic.contains(u"${"))
            names.append(topic);
    names.removeDuplicates();
    return names;
}

QString Connector::topicsRegex() const {
    return type == ConnectorType::Source ? QString() : config.value(u"topics.regex"_s).trimmed();
}

QString Connector::deadLetterTopic() const {
    if (type != ConnectorType::Sink)
        return {};
    QString topic = config.value(u"errors.deadletterqueue.topic.name"_s).trimmed();
    if (cloudId.isEmpty())
        return topic;
    return topic.isEmpty() ? u"dlq-"_s + cloudId : topic.replace(u"${connector}"_s, cloudId);
}

State deriveState(State ownState, const QList<Task>& tasks) {
    const auto count = [&tasks](State state) { return std::ranges::count(tasks, state, &Task::state); };
    if (ownState == State::Stopped) // Its tasks are about to go, whatever they say.
        return State::Stopped;
    if (ownState == State::Failed || (!tasks.isEmpty() && count(State::Failed) == tasks.size()))
        return State::Failed;
    if (count(State::Failed) > 0)
        return State::Degraded;
    for (const State state : {State::Unassigned, State::Unknown, State::Restarting, State::Starting})
        if (ownState == state || count(state) > 0)
            return state;
    if (ownState != State::Running)
        return ownState;
    if (tasks.isEmpty())
        return State::NoTasks;
    return count(State::Running) == tasks.size() ? State::Running : State::Starting;
}

QString causeOf(const QString& trace) {
    constexpr QStringView causedBy = u"\nCaused by: ";
    const qsizetype last = trace.lastIndexOf(causedBy);
    QString line = trace.mid(last < 0 ? 0 : last + causedBy.size()).trimmed().section(u'\n', 0, 0).trimmed();
    if (const QString first = line.section(u':', 0, 0); !first.contains(u' '))
        line = shortClassName(first) + line.sliced(first.size());
    return line.size() > kCauseLengthMax ? QString(line.left(kCauseLengthMax) + u'\u2026') : line;
}

QString shortClassName(const QString& className) {
    return className.section(u'.', -1);
}

QString problemOfName(const QString& name) {
    if (name.trimmed().isEmpty())
        return Text::tr("The connector needs a name.");
    if (name != name.trimmed())
        return Text::tr("A connector's name cannot start or end with a space.");
    if (std::ranges::any_of(name, [](QChar c) { return c.category() == QChar::Other_Control; }))
        return Text::tr("A connector's name cannot contain control characters.");
    if (name.contains(u'/') || name.contains(u'\\') || name.contains(u'%') || name == u"." || name == u"..")
        return Text::tr("Kafka Connect could neither change nor delete a connector with this name. Use a name "
                        "without slashes and percent signs.");
    return {};
}

int Validation::errorCount() const {
    int count = 0;
    for (const auto& setting : settings)
        count += static_cast<int>(setting.errors.size());
    return count;
}

Offset Offset::ofSink(const QString& topic, int partition, std::optional<qint64> offset) {
    Offset made{{{u"kafka_topic"_s, topic}, {u"kafka_partition"_s, partition}}};
    if (offset)
        made.offset = QJsonObject{{u"kafka_offset"_s, *offset}};
    return made;
}

QString Offset::topic() const {
    return partition.value(u"kafka_topic").toString();
}

int Offset::kafkaPartition() const {
    return partition.value(u"kafka_partition").toInt(-1);
}

qint64 Offset::kafkaOffset() const {
    return offset ? offset->value(u"kafka_offset").toInteger(-1) : -1;
}

QString Offset::partitionText() const {
    return kafkaPartition() < 0 ? compactJson(partition) : u"%1-%2"_s.arg(topic(), QString::number(kafkaPartition()));
}

QString Offset::offsetText() const {
    if (!offset)
        return {};
    return kafkaOffset() < 0 ? compactJson(*offset) : QString::number(kafkaOffset());
}

QStringList logLevels() {
    return {u"TRACE"_s, u"DEBUG"_s, u"INFO"_s, u"WARN"_s, u"ERROR"_s, u"FATAL"_s, u"OFF"_s};
}

} // namespace models::connect
