#include "ui/overview/problems.h"

#include "models/base/format.h"
#include "models/session/cluster_health.h"
#include "ui/overview/record_rows.h"
#include "ui/overview/text.h"
#include "ui/shell/sidebar.h"
#include "ui/widgets/many.h"

#include <map>
#include <set>

namespace ui::overview {

using namespace Qt::StringLiterals;

namespace {

using AlertKind = models::alerts::Kind;
using models::Certainty;
using models::connect::Connector;
using models::deadletters::WaitingLetters;
using models::session::Group;
using models::store::BackupNote;
using shell::Problem;
using theme::Tone;

QString figureText(const models::Figure& figure) {
    return models::qualified(models::format::count(figure.value), figure.certainty);
}

/// "1 stalled", from "%1 stalled".
QString badgeOf(const QString& text, const models::Figure& count) {
    return text.arg(models::qualifiedShort(models::format::count(count.value), count.certainty));
}

bool isDamaged(const BackupNote& note) {
    return note.verifiedMs >= note.savedMs && !note.damagedFiles.isEmpty();
}

QString backupSentence(const BackupNote& note) {
    if (note.isMissing)
        return Text::tr("The backup in %1 is missing.").arg(note.place);
    if (note.hasFailed)
        return Text::tr("The last backup to %1 failed.").arg(note.place);
    if (isDamaged(note))
        return Text::tr("The backup in %1 has damaged files.").arg(note.place);
    return Text::tr("The last backup to %1 has gaps.").arg(note.place);
}

bool awaitsDiagnosis(const Group& group, const Evidence& evidence) {
    return group.lag > 0 && evidence.diagnosisOf(group.id)->cause() == models::diagnosis::Cause::Unknown;
}

/// Whether the lag of a group says too little to rule out a problem.
bool isUnjudged(const Group& group, const Evidence& evidence) {
    if (group.isReplay || (group.readsNothing() && !group.pending))
        return false;
    return group.pending || !group.lagCertainty.isUpperBound() || awaitsDiagnosis(group, evidence);
}

/// Problems with live evidence are worded from it, and take their start and muting from their records. All other
/// records are worded by record_rows.h.
class Assessor {
public:
    explicit Assessor(const Evidence& evidence)
        : m_evidence(evidence)
        , m_health(models::session::assessCluster(evidence.brokers, evidence.topics))
        , m_isStale(m_health.brokersDown.certainty.kind == Certainty::Kind::Stale) {
        for (const Record& record : evidence.records) {
            m_records.emplace(std::pair(record.kind, record.subject), &record);
            if (record.isOfProgress())
                m_reportedGroups.insert(record.subject);
        }
    }

    Attention run() {
        if (m_evidence.local && m_evidence.local->pause != models::localcluster::Pause::None)
            return pausedBySamsa();
        checkBrokers();
        checkLocalProcesses();
        checkPartitions();
        // So far, every problem that was found has covered its alert, but only those that are not muted have a row.
        m_result.isHealthMuted = !m_covered.empty() && m_result.problems.isEmpty();
        const qsizetype healthRows = m_result.problems.size();
        checkGroups();
        checkConnectors();
        checkLetters();
        checkBackups();
        addOtherRecords(healthRows);
        checkAlerts(); // It comes last, because it leaves out what the others have reported.
        sortRows();
        m_result.reasons.removeDuplicates();
        return m_result;
    }

private:
    [[nodiscard]] shell::Location at(const QString& kind, const QString& name = {},
                                     const QMap<QString, QString>& view = {}) const {
        return {m_evidence.cluster, kind, name, view};
    }
    [[nodiscard]] shell::Location commandAt(const QString& command, int broker) const {
        return at(u"brokers"_s, {}, {{kProblemCommand, command}, {kProblemBroker, QString::number(broker)}});
    }
    void add(const Problem& problem) { m_result.problems.append(problem); }
    /// Severe problems come first. Among equally severe ones, those that look fine again come last.
    void sortRows() {
        QSet<qint64> recovering;
        for (const auto& [key, record] : m_records)
            if (record->recoveringSinceMs > 0)
                recovering.insert(record->id);
        std::ranges::stable_sort(m_result.problems, {}, [&recovering](const Problem& each) {
            return std::pair(each.tone != Tone::Bad, each.records.size() == 1 && recovering.contains(each.records[0]));
        });
    }
    [[nodiscard]] bool isMuted(Record::Kind kind, const QString& subject) const {
        const auto found = m_records.find({kind, subject});
        return found != m_records.end() && found->second->isMuted(m_evidence.nowMs);
    }
    /// Adds a row for the problems of these subjects. The judge may not have opened their records yet.
    void addLive(Problem problem, Record::Kind kind, const QStringList& subjects) {
        QList<Record> records;
        for (const QString& subject : subjects)
            if (const auto found = m_records.find({kind, subject}); found != m_records.end())
                records.append(*found->second);
        linkRecords(problem, records);
        problem.count = widgets::many(subjects.size());
        m_listed.insert(problem.records.cbegin(), problem.records.cend());
        add(problem);
    }
    /// For a problem of the whole cluster, which has no subject.
    void addOfCluster(const Problem& problem, Record::Kind kind, AlertKind alert) {
        m_covered.insert(alert);
        if (!isMuted(kind, {}))
            addLive(problem, kind, {QString()});
    }
    void leaveUnchecked(const QString& what, const QString& reason = {}) {
        m_result.unchecked.append(what);
        if (!reason.isEmpty())
            m_result.reasons.append(models::explanation(Certainty::unknown(reason)));
    }
    /// `items` has the worst first. If there are many, `fold` rewords the problem of that one for all of them.
    template <class Item, class Word, class Fold>
    void addEach(Record::Kind kind, const QList<Item>& items, QString Item::* subject, const Word& word,
                 const Fold& fold) {
        if (items.size() <= kUnfoldedMax) {
            for (const auto& item : items)
                addLive(word(item), kind, {item.*subject});
            return;
        }
        Problem problem = word(items.first());
        fold(problem, models::format::count(items.size()));
        QStringList subjects;
        for (const auto& item : items)
            subjects.append(item.*subject);
        addLive(problem, kind, subjects);
        m_result.problems.last().sinceMs = 0;
    }
    /// The rows go after the first `position` rows, so that groups come before connectors and backups.
    void addOtherRecords(qsizetype position) {
        QList<Record> muted, others;
        for (const Record& record : m_evidence.records)
            if (!m_listed.contains(record.id))
                (record.isMuted(m_evidence.nowMs) ? muted : others).append(record);
        auto& problems = m_result.problems;
        problems = problems.first(position) + rowsOfRecords(others, m_evidence) + problems.sliced(position);
        if (!muted.isEmpty())
            m_result.muted = rowOfMuted(muted, m_evidence);
    }

    /// Silent brokers are no fault while Samsa itself holds them.
    Attention pausedBySamsa() {
        add({.label = Text::tr("Paused"),
             .sentence = m_evidence.local->pause == models::localcluster::Pause::Snapshot
                             ? Text::tr("The cluster is paused while Samsa takes a snapshot.")
                             : Text::tr("The cluster is being rewound."),
             .button = Text::tr("Open the lab"),
             .place = at(u"experiments"_s)});
        return m_result;
    }

    void checkBrokers() {
        using State = BrokerFacts::State;
        const bool isSupervised = m_evidence.local && !m_evidence.local->unanswered;
        const auto brokers = factsOf(m_evidence.brokers, isSupervised ? m_evidence.local : std::nullopt);
        QList<BrokerFacts> dead, silent, paused;
        bool isSettled = m_health.brokersDown.certainty.isExact();
        for (const auto& broker : brokers) {
            if (broker.isDead() && (broker.local || !m_isStale))
                dead.append(broker);
            else if (broker.state == State::NotResponding && !m_isStale)
                silent.append(broker);
            else if (broker.state == State::Paused)
                paused.append(broker);
            else if (broker.state != State::Up)
                isSettled = false;
        }
        const qsizetype deadCount = dead.size();
        for (auto* some : {&dead, &silent, &paused}) {
            if (!some->isEmpty())
                m_covered.insert(AlertKind::BrokersDown);
            some->removeIf([this](const BrokerFacts& broker) {
                return isMuted(Record::Kind::BrokerDown, QString::number(broker.id));
            });
        }
        if (!isSettled || m_health.quorum.state == models::session::QuorumState::InDoubt)
            leaveUnchecked(Text::tr("brokers"), m_health.brokersDown.certainty.reason);

        const Problem shown{.tone = Tone::Bad,
                            .label = {},
                            .sentence = {},
                            .button = Text::tr("Show brokers"),
                            .place = at(u"brokers"_s)};
        if (m_evidence.silentSinceMs > 0) {
            Problem problem = shown;
            problem.label = Text::tr("No answer");
            problem.sentence = Text::tr("The cluster is not responding, so what you see may be out of date.");
            problem.sinceMs = m_evidence.silentSinceMs;
            addOfCluster(problem, Record::Kind::Unreachable, AlertKind::Unreachable);
        }
        if (m_health.quorum.state == models::session::QuorumState::Lost) {
            Problem problem = shown;
            problem.label = Text::tr("No quorum");
            problem.sentence =
                isSupervised && deadCount > 0 && m_health.quorum.votersNeeded > 0
                    ? Text::tr("The cluster has no quorum, and cannot elect leaders until you start %n more broker(s).",
                               nullptr, m_health.quorum.votersNeeded)
                    : Text::tr("The cluster has no quorum and cannot elect leaders, because %1.")
                          .arg(m_health.quorum.reason);
            problem.badge = Text::tr("no quorum");
            addOfCluster(problem, Record::Kind::NoQuorum, AlertKind::Quorum);
        }
        // All brokers in one state share a row, because the table below has a line for each.
        const auto idsOf = [](const QList<BrokerFacts>& some) {
            QStringList ids;
            for (const auto& broker : some)
                ids.append(QString::number(broker.id));
            return ids;
        };
        const auto about = [&](const QList<BrokerFacts>& some, const QString& label, const QString& one,
                               const QString& several, const QString& badge) {
            const QStringList ids = idsOf(some);
            Problem problem = shown;
            problem.label = label;
            problem.sentence = (ids.size() == 1 ? one : several).arg(models::alerts::someOf(ids));
            problem.sinceMs = std::ranges::min(some, {}, &BrokerFacts::sinceMs).sinceMs;
            problem.badge = badge.arg(ids.size());
            return problem;
        };
        if (!dead.isEmpty()) {
            // The supervisor knows of a death before the session does, so the metadata must agree before it reassures.
            const bool isLed = m_health.offline == models::Figure{0, {}} && m_health.underMinIsr.value == 0 &&
                               m_health.brokersDown.value >= deadCount && deadCount < brokers.size();
            Problem problem = about(dead, Text::tr("Broker down"),
                                    isLed ? Text::tr("Broker %1 is down, but every partition has a leader.")
                                          : Text::tr("Broker %1 is down."),
                                    isLed ? Text::tr("Brokers %1 are down, but every partition has a leader.")
                                          : Text::tr("Brokers %1 are down."),
                                    Text::tr("%1 down"));
            if (dead.first().local) {
                problem.button = Text::tr("Start broker %1").arg(dead.first().id);
                problem.place = commandAt(u"start"_s, dead.first().id);
            }
            addLive(problem, Record::Kind::BrokerDown, idsOf(dead));
        }
        if (!silent.isEmpty())
            addLive(about(silent, Text::tr("Not responding"), Text::tr("Broker %1 is not responding."),
                          Text::tr("Brokers %1 are not responding."), Text::tr("%1 down")),
                    Record::Kind::BrokerDown, idsOf(silent));
        if (!paused.isEmpty()) {
            Problem problem = about(paused, Text::tr("Paused"), Text::tr("Broker %1 is paused."),
                                    Text::tr("Brokers %1 are paused."), Text::tr("%1 paused"));
            problem.tone = Tone::Warn;
            problem.button = Text::tr("Resume broker %1").arg(paused.first().id);
            problem.place = commandAt(u"resume"_s, paused.first().id);
            addLive(problem, Record::Kind::BrokerDown, idsOf(paused));
        }
    }

    void checkLocalProcesses() {
        if (!m_evidence.local)
            return;
        for (const auto& node : m_evidence.local->nodes)
            if (!node.loss.isEmpty())
                add({.tone = Tone::Bad,
                     .label = Text::tr("Messages lost"),
                     .sentence = Text::tr("Broker %1 reports lost messages: %2").arg(node.id).arg(node.loss),
                     .button = Text::tr("Show the log"),
                     .place = commandAt(u"log"_s, node.id)});
        if (const auto& registry = m_evidence.local->registry;
            registry && registry->state == models::localcluster::NodeState::Crashed)
            add({.tone = Tone::Bad,
                 .label = Text::tr("Registry down"),
                 .sentence = Text::tr("The schema registry is down and will restart automatically. Its log is in %1.")
                                 .arg(registry->logFile),
                 .button = Text::tr("Show schemas"),
                 .place = at(u"schemas"_s),
                 .badge = Text::tr("down")});
    }

    void checkPartitions() {
        const auto& [offline, underMinIsr, underReplicated] =
            std::tie(m_health.offline, m_health.underMinIsr, m_health.underReplicated);
        if (const auto doubt = models::weakest(offline.certainty, underMinIsr.certainty);
            !doubt.isExact() || m_health.mayHideTopics)
            leaveUnchecked(doubt.isExact() ? Text::tr("topics that this login cannot see") : Text::tr("partitions"),
                           doubt.reason);
        const auto report = [this](const models::Figure& count, Record::Kind kind, AlertKind alert,
                                   const QString& label, const QString& sentence) {
            if (count.value <= 0 || m_isStale)
                return;
            const QString only = kind == Record::Kind::UnderMinIsr ? u"under-min-isr"_s : u"faulty"_s;
            // The sidebar shows the count at "Topics", so it must say what it counts.
            addOfCluster({.tone = kind == Record::Kind::UnderReplicated ? Tone::Warn : Tone::Bad,
                          .label = label,
                          .sentence = sentence.arg(figureText(count)),
                          .button = Text::tr("Show topics"),
                          .place = at(u"topics"_s, {}, {{u"only"_s, only}}),
                          .badge = badgeOf(Text::tr("%1 partition(s)", nullptr, widgets::many(count.value)), count)},
                         kind, alert);
        };
        report(offline, Record::Kind::Offline, AlertKind::Offline, Text::tr("Offline"),
               Text::tr("Nobody can read or write %1 partition(s), because no leader answers.", nullptr,
                        widgets::many(offline.value)));
        report(
            underMinIsr, Record::Kind::UnderMinIsr, AlertKind::UnderMinIsr, Text::tr("Under min ISR"),
            Text::tr("Producers with acks=all cannot write to %1 partition(s), because too few replicas are in sync.",
                     nullptr, widgets::many(underMinIsr.value)));
        report(underReplicated, Record::Kind::UnderReplicated, AlertKind::UnderReplicated, Text::tr("Under-replicated"),
               Text::tr("Replicas are out of sync in %1 partition(s).", nullptr, widgets::many(underReplicated.value)));
    }

    [[nodiscard]] bool isCheckingGroups() const {
        if (m_isStale || m_evidence.silentSinceMs > 0)
            return false;
        const auto isBeingChecked = [this](const Group& group) {
            return (group.pending || awaitsDiagnosis(group, m_evidence)) && !group.isReplay &&
                   !m_reportedGroups.contains(group.id);
        };
        return m_evidence.groups == nullptr || m_evidence.groups->pending ||
               std::ranges::any_of(m_evidence.groups->groups, isBeingChecked);
    }

    /// The problems of groups come from their records, so this only names what has not been judged.
    void checkGroups() {
        m_result.isChecking = isCheckingGroups();
        if (m_evidence.groups == nullptr || m_isStale)
            return leaveUnchecked(Text::tr("consumer groups"));
        if (const auto& completeness = m_evidence.groups->completeness;
            m_evidence.groups->pending || !completeness.isExact())
            return leaveUnchecked(Text::tr("consumer groups"), completeness.reason);
        int unknown = 0;
        QString reason;
        for (const auto& group : m_evidence.groups->groups) {
            if (!isUnjudged(group, m_evidence) || m_reportedGroups.contains(group.id))
                continue;
            ++unknown;
            if (reason.isEmpty())
                reason = group.lagCertainty.reason;
        }
        if (unknown > 0)
            leaveUnchecked(Text::tr("%Ln consumer group(s)", nullptr, unknown),
                           reason.isEmpty() ? Text::tr("Samsa has not seen enough commits") : reason);
    }

    void checkConnectors() {
        using models::connect::State;
        if (!m_evidence.connectors)
            return leaveUnchecked(Text::tr("connectors"));
        auto failed = m_evidence.connectors->connectors;
        failed.removeIf([](const Connector& each) { return !hasFailed(each); });
        if (!failed.isEmpty())
            m_covered.insert(AlertKind::FailedTasks);
        failed.removeIf([this](const Connector& each) { return isMuted(Record::Kind::ConnectorFailed, each.name); });
        const auto word = [&](const Connector& connector) {
            const bool isDown = connector.state == State::Failed;
            return Problem{.tone = isDown ? Tone::Bad : Tone::Warn,
                           .label = isDown ? Text::tr("Connector failed") : Text::tr("Task failed"),
                           .sentence =
                               isDown ? Text::tr("The connector %1 has failed.").arg(connector.name)
                                      : Text::tr("The connector %1 is running only %2 of its %3 tasks.")
                                            .arg(connector.name, QString::number(connector.countTasks(State::Running)),
                                                 QString::number(connector.tasks.size())),
                           .names = {connector.name},
                           .button = Text::tr("See the error"),
                           .place = at(u"connectors"_s, connector.name, {{u"connect"_s, connector.cluster}}),
                           .badge = badgeOf(Text::tr("%1 failed"), {failed.size(), {}})};
        };
        addEach(Record::Kind::ConnectorFailed, failed, &Connector::name, word,
                [&](Problem& problem, const QString& count) {
                    problem.sentence = Text::tr("%1 connectors have failed or have failed tasks, among them %2.")
                                           .arg(count, failed.first().name);
                    problem.button = Text::tr("Show connectors");
                    problem.place = at(u"connectors"_s);
                });
        if (std::ranges::any_of(m_evidence.connectors->clusters, [](const auto& each) { return bool(each.error); })) {
            leaveUnchecked(Text::tr("connectors"));
            add({.label = Text::tr("No answer"),
                 .sentence = Text::tr("Kafka Connect could not be read, so connectors may have failed unnoticed."),
                 .button = Text::tr("Show connectors"),
                 .place = at(u"connectors"_s),
                 .badge = Text::tr("no answer")});
        }
    }

    void checkLetters() {
        auto waiting = m_isStale ? QList<WaitingLetters>() : m_evidence.letters.value_or(QList<WaitingLetters>());
        if (!m_evidence.letters || m_isStale ||
            std::ranges::any_of(waiting, [](const WaitingLetters& each) { return each.count.value < 0; }))
            leaveUnchecked(Text::tr("dead letters"));
        waiting.removeIf([this](const WaitingLetters& each) {
            return each.count.value <= 0 || isMuted(Record::Kind::DeadLetters, each.topic);
        });
        if (waiting.size() > kUnfoldedMax)
            std::iter_swap(waiting.begin(),
                           std::ranges::max_element(waiting, {}, [](const auto& each) { return each.count.value; }));
        const auto word = [this](const WaitingLetters& letters) {
            const QString count = figureText(letters.count);
            const int n = widgets::many(letters.count.value);
            const bool isTraced = !letters.origin.isEmpty() && !letters.consumer.isEmpty();
            return Problem{
                .label = Text::tr("Dead letters"),
                .sentence =
                    isTraced ? Text::tr("%1 message(s) of %2 failed in %3 and are still to be sent again.", nullptr, n)
                                   .arg(count, letters.origin, letters.consumer)
                             : Text::tr("%1 holds %2 dead letter(s) that are still to be sent again.", nullptr, n)
                                   .arg(letters.topic, count),
                .names = isTraced ? QStringList{letters.origin, letters.consumer} : QStringList{letters.topic},
                .sinceMs = letters.sinceMs,
                .button = Text::tr("Open dead letters"),
                .place = at(u"deadletters"_s, letters.listedAt),
                .badge = badgeOf(Text::tr("%1 failed"), letters.count)};
        };
        addEach(Record::Kind::DeadLetters, waiting, &WaitingLetters::topic, word,
                [&](Problem& problem, const QString& count) {
                    problem.names = {waiting.first().topic};
                    problem.sentence = Text::tr("%1 dead-letter topics hold messages, and %2 has the most: %3.")
                                           .arg(count, waiting.first().topic, figureText(waiting.first().count));
                });
    }

    void checkBackups() {
        if (!m_evidence.backups)
            return leaveUnchecked(Text::tr("backups"));
        auto notes = *m_evidence.backups;
        notes.removeIf([](const BackupNote& note) { return !hasFailed(note); });
        if (!notes.isEmpty())
            m_covered.insert(AlertKind::Backup);
        notes.removeIf([this](const BackupNote& note) { return isMuted(Record::Kind::Backup, note.place); });
        const auto word = [&](const BackupNote& note) {
            return Problem{.label = Text::tr("Backup"),
                           .sentence = backupSentence(note),
                           .names = {note.place},
                           .button = Text::tr("Show backups"),
                           .place = at(u"backups"_s),
                           .badge = Text::tr("%Ln backup(s)", nullptr, widgets::many(notes.size()))};
        };
        addEach(Record::Kind::Backup, notes, &BackupNote::place, word, [](Problem& problem, const QString& count) {
            problem.sentence = Text::tr("The backups in %1 places have failed or are incomplete.").arg(count);
        });
    }

    [[nodiscard]] bool repeatsAProblem(const models::alerts::Rule& rule) const {
        if (rule.kind == AlertKind::Expired)
            return m_records.contains({Record::Kind::Expired, rule.group});
        if (rule.kind == AlertKind::Silent)
            return m_records.contains({Record::Kind::Silent, rule.topic});
        return watchesGroups(rule.kind) ? m_reportedGroups.contains(rule.group) : m_covered.contains(rule.kind);
    }

    void checkAlerts() {
        using models::alerts::Status;
        using models::alerts::WatchedRule;
        if (!m_evidence.alerts)
            return leaveUnchecked(Text::tr("alerts"));
        QList<const WatchedRule*> firing;
        int unknown = 0;
        const auto take = [&](const WatchedRule& watched) {
            const auto& rule = watched.alert.rule();
            if (!watched.alert.isFiring() || repeatsAProblem(rule))
                return;
            if (rule.kind != AlertKind::Backup)
                return firing.append(&watched);
            // Only this rule says how often backups are due.
            add({.label = Text::tr("Backup overdue"),
                 .sentence = Text::tr("A backup is overdue: %1.").arg(watched.reading.text),
                 .sinceMs = watched.alert.sinceMs(),
                 .button = Text::tr("Show backups"),
                 .place = at(u"backups"_s),
                 .badge = Text::tr("backup overdue")});
        };
        for (const auto& watched : *m_evidence.alerts) {
            unknown += watched.status() == Status::Unknown ? 1 : 0;
            take(watched);
            std::for_each(watched.matches.cbegin(), watched.matches.cend(), take);
        }
        if (unknown > 0)
            leaveUnchecked(Text::tr("%Ln alert(s)", nullptr, unknown));
        const auto word = [this](const WatchedRule* watched) {
            auto rule = watched->alert.rule();
            const QString title = titleOf(rule);
            if (!rule.pattern.isEmpty())
                rule = rule.withSubject({}); // The page lists the pattern, and not its matches.
            return Problem{.label = Text::tr("Alert"),
                           .sentence = Text::tr("The alert %1 is firing: %2.").arg(title, watched->reading.text),
                           .names = {title},
                           .sinceMs = watched->alert.sinceMs(),
                           .button = Text::tr("Show alerts"),
                           .place = at(u"alerts"_s, rule.id())};
        };
        if (firing.size() <= kUnfoldedMax) {
            for (const WatchedRule* watched : std::as_const(firing))
                add(word(watched));
            return;
        }
        Problem folded = word(firing.first());
        folded.sentence = Text::tr("%1 alerts are firing, among them %2.")
                              .arg(models::format::count(firing.size()), folded.names.first());
        folded.sinceMs = 0;
        folded.count = widgets::many(firing.size());
        add(folded);
    }

    const Evidence& m_evidence;
    const models::session::ClusterHealth m_health;
    const bool m_isStale; ///< The snapshots are old, so they prove neither a problem nor its absence.
    Attention m_result;
    std::map<std::pair<Record::Kind, QString>, const Record*> m_records;
    std::set<qint64> m_listed;     ///< The records that have a row with live evidence.
    std::set<AlertKind> m_covered; ///< These alerts would repeat a problem that is listed or muted.
    QSet<QString> m_reportedGroups;
};

} // namespace

Attention assess(const Evidence& evidence) {
    return Assessor(evidence).run();
}

bool hasFailed(const Connector& connector) {
    return connector.staleSinceMs == 0 && connector.state <= models::connect::State::Degraded;
}

bool hasFailed(const BackupNote& note) {
    return !note.topics.isEmpty() && (note.hasFailed || note.isMissing || isDamaged(note) || !note.problem.isEmpty());
}

void showProblems(shell::SidebarCluster& row, const Attention& attention) {
    const QList<Problem>& problems = attention.problems;
    row.problems = problems;
    if (attention.isHealthMuted)
        row.tone = Tone::Neutral;
    if (problems.isEmpty() || row.tone == Tone::Bad || row.tone == problems.first().tone)
        return;
    row.tone = problems.first().tone;
    row.stateText = Text::tr("%1; %Ln problem(s)", nullptr, shell::countOf(problems)).arg(row.stateText);
    // The color must not seem to be about the brokers.
    row.summary = row.production ? Text::tr("Production, needs attention") : Text::tr("Needs attention");
}

} // namespace ui::overview
