#include "models/inventory/own_changes.h"

#include "models/access/alter_acls.h"
#include "models/base/language.h"
#include "models/maintenance/alter_quota.h"
#include "models/maintenance/quotas.h"
#include "models/topics/alter_config.h"
#include "models/topics/setting_arguments.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

namespace models::inventory {

using namespace Qt::StringLiterals;

namespace {

// The kinds of audit entries, by what they can do. The audit log is in English.
const QStringList kCreatingKinds{u"CreateTopic"_s, u"ApplyState"_s, u"RestoreBackup"_s,
                                 u"BringBack"_s,   u"OpenBackup"_s, u"RunKsqlStatements"_s};
const QStringList kCopyingKinds{u"ReplayMessages"_s, u"SendMessages"_s}; ///< Their plans say if they create the topic.
const QStringList kDeletingKinds{u"DeleteTopic"_s, u"ApplyState"_s, u"ResetApplication"_s, u"RunKsqlStatements"_s};
const QStringList kGrowingKinds{u"AddPartitions"_s, u"ApplyState"_s};
const QStringList kSettingKinds{u"AlterConfig"_s, u"AlterAcls"_s, u"AlterQuota"_s, u"GrantAccess"_s};
/// They alter settings while they run.
const QStringList kBorrowingKinds{u"DeleteRecords"_s, u"RestoreBackup"_s, u"BringBack"_s};
const QStringList kReplacingKinds{u"ResetCluster"_s, u"RewindCluster"_s, u"DeleteCluster"_s};

/// Brokers hear of a change a moment after the controller has accepted it.
constexpr qint64 kSettlingMs = 2000;
/// An entry that stays open for longer belongs to a long run, or to a process that has ended.
constexpr qint64 kAwaitedMs = 60'000;

/// A line is "NAME: VALUE", or "TARGET: NAME: VALUE" in a batch.
QHash<QString, QString> valuesByLabel(const QString& lines) {
    const QString colon = u": "_s;
    QHash<QString, QString> values;
    for (const auto& line : lines.split(u'\n'))
        for (const int last : {0, 1})
            values.insert(line.section(colon, 0, last), line.section(colon, last + 1));
    return values;
}

QSet<QString> wordsOf(const audit::AuditEntry& entry) {
    static const QRegularExpression separator(u"[^A-Za-z0-9._-]+"_s);
    const QStringList words =
        QStringList{entry.target, entry.before, entry.after, entry.samsaCommand}.join(u' ').split(separator);
    return {words.begin(), words.end()};
}

} // namespace

std::optional<OwnChange> OwnChange::of(const audit::AuditEntry& entry, bool hasOtherKey) {
    static const QStringList kinds = kCreatingKinds + kCopyingKinds + kDeletingKinds + kGrowingKinds + kSettingKinds +
                                     kBorrowingKinds + kReplacingKinds;
    if (entry.outcome == audit::Outcome::Refused || !kinds.contains(entry.kind))
        return std::nullopt;
    const language::InEnglish english;
    OwnChange own;
    own.m_entry = entry;
    own.m_hasOtherKey = hasOtherKey;
    own.m_linesAfter = valuesByLabel(entry.after);
    own.m_words = wordsOf(entry);
    own.readUndo(QJsonDocument::fromJson(entry.undo.toUtf8()).object());
    return own;
}

/// The undo tells what was changed and its old value. The plan's lines tell the new value.
void OwnChange::readUndo(const QJsonObject& undo) {
    for (const QJsonArray parts = undo[u"changes"].toArray(); const auto& part : parts)
        readUndo(part.toObject());
    const QString kind = undo[u"kind"].toString();
    if (kind == u"BringBack") // The change has kept a copy of the messages that it removed.
        return readUndo(undo[u"others"].toObject());
    if (kind == u"AlterConfig")
        return readSettings(undo);
    if (kind == u"AlterQuota")
        return readQuota(undo);
    if (kind != u"AlterAcls")
        return;
    const auto acls = access::AlterAcls::fromJson(undo).value_or(access::AlterAcls());
    for (const auto& rule : acls.add)
        m_differences.insert({kAclsPart, keyOf(rule)}, {{kAclsPart, keyOf(rule)}, QString(), std::nullopt});
    for (const auto& rule : acls.remove)
        m_differences.insert({kAclsPart, keyOf(rule)}, {{kAclsPart, keyOf(rule)}, std::nullopt, QString()});
}

void OwnChange::readSettings(const QJsonObject& undo) {
    const auto back = topics::AlterConfig::fromJson(undo);
    if (!back || back->resource.kind == client::ResourceKind::Group)
        return;
    for (const auto& setting : back->changes) {
        const Place place{partOf(back->resource), setting.name};
        const QString after = m_linesAfter.value(topics::resourceText(back->resource) + u": "_s + setting.name,
                                                 m_linesAfter.value(setting.name));
        if (after.isEmpty() || after == topics::maskedValue() || setting.name.contains(u".throttled.")) {
            m_touched.insert(place);
            continue;
        }
        const bool wasSet = setting.op == client::ConfigChange::Op::Set;
        const bool isSet = !after.endsWith(u" (default)") && !after.startsWith(u"the default");
        m_differences.insert(place, {place, wasSet ? std::optional(setting.value) : std::nullopt,
                                     isSet ? std::optional(after) : std::nullopt});
    }
}

void OwnChange::readQuota(const QJsonObject& undo) {
    const auto back = maintenance::AlterQuota::fromJson(undo).value_or(maintenance::AlterQuota());
    for (const auto& [name, before] : back.limits.asKeyValueRange()) {
        const Place place{kQuotasPart, quotaKey(back.entity, name)};
        const QString line =
            m_linesAfter.value(maintenance::entityText(back.entity) + u": "_s + name, m_linesAfter.value(name));
        const auto after = maintenance::parseLimit(name, line);
        const bool isRemoved = line.isEmpty() && m_entry.kind == u"AlterQuota";
        if (after || isRemoved)
            m_differences.insert(place, {place, before ? std::optional(quotaValue(*before)) : std::nullopt,
                                         isRemoved ? std::nullopt : std::optional(quotaValue(*after))});
        else
            m_touched.insert(place);
    }
}

bool OwnChange::isCertain() const {
    return m_entry.outcome == audit::Outcome::Done && !m_hasOtherKey;
}

QList<Difference> OwnChange::certainDifferences() const {
    return isCertain() ? m_differences.values() : QList<Difference>();
}

bool OwnChange::replacesCluster() const {
    return kReplacingKinds.contains(m_entry.kind) && m_entry.outcome != audit::Outcome::Failed;
}

bool OwnChange::isAwaited(qint64 nowMs) const {
    return m_entry.outcome == audit::Outcome::Intended && nowMs - m_entry.startedMs < kAwaitedMs;
}

bool OwnChange::isUnderWay(const ClusterChange& change, qint64 startMs) const {
    const bool isOpen = m_entry.outcome == audit::Outcome::Intended;
    if (!isOpen && m_entry.endedMs < startMs - kSettlingMs)
        return false;
    const auto& item = change.items.first();
    if (kBorrowingKinds.contains(m_entry.kind) && change.kind == ClusterChange::Kind::TopicSetting &&
        m_words.contains(item.subject))
        return true;
    if (replacesCluster())
        return isOpen ? isAwaited(startMs) : m_entry.endedMs >= startMs;
    const auto own = m_differences.constFind(placeOf(change.kind, item));
    if (own == m_differences.cend())
        return false;
    return isAwaited(startMs) || (m_entry.outcome == audit::Outcome::Done && isSameValue(own->before, item.after));
}

bool OwnChange::creates(const QString& topic) const {
    const bool makesTarget = kCopyingKinds.contains(m_entry.kind) && m_entry.after.contains(u"new topic");
    return (makesTarget || kCreatingKinds.contains(m_entry.kind)) && m_words.contains(topic);
}

bool OwnChange::deletes(const QString& topic) const {
    return kDeletingKinds.contains(m_entry.kind) && m_words.contains(topic);
}

bool OwnChange::mayHaveReplaced(const QString& topic) const {
    return creates(topic) || deletes(topic);
}

bool OwnChange::explains(const ClusterChange& change) const {
    const auto& item = change.items.first();
    if (m_entry.endedMs != 0 && m_entry.endedMs < item.fromMs - kSettlingMs)
        return false;
    const bool isRestore = m_entry.kind == u"RestoreBackup" || m_entry.kind == u"BringBack";
    switch (change.kind) {
    case ClusterChange::Kind::TopicCreated:
    case ClusterChange::Kind::TopicRecreated:
        return creates(item.subject);
    case ClusterChange::Kind::TopicDeleted:
        return deletes(item.subject);
    case ClusterChange::Kind::PartitionsAdded:
        return kGrowingKinds.contains(m_entry.kind) && m_words.contains(item.subject);
    default:
        break;
    }
    const Place place = placeOf(change.kind, item);
    // The certain differences are in the inventory already, so the same one has been made again by someone else.
    if (const auto own = m_differences.constFind(place); own != m_differences.cend())
        return !isCertain() && isSameValue(own->after, item.after);
    if (isRestore && change.kind == ClusterChange::Kind::AclAdded)
        return m_words.contains(aclIn(item.subject).name);
    // A change that overwrites a secret, and a batch with a permanent step, have no undo to read.
    const bool isUnread = isRestore || (m_entry.undo.isEmpty() && !kBorrowingKinds.contains(m_entry.kind));
    const QString about = change.kind == ClusterChange::Kind::TopicSetting ? item.subject : item.name;
    return m_touched.contains(place) ||
           (isUnread && !item.name.isEmpty() && m_words.contains(about) && (isRestore || m_words.contains(item.name)));
}

void OwnChange::sign(ClusterChange& change) const {
    change.auditId = m_entry.id;
    change.canUndo = !m_entry.undo.isEmpty() && !m_hasOtherKey; // An entry is undone under its own key.
    change.wasWatched = true;
    for (auto& item : change.items) {
        item.fromMs = m_entry.startedMs;
        item.toMs = std::max(m_entry.startedMs, m_entry.endedMs != 0 ? m_entry.endedMs : item.toMs);
    }
}

} // namespace models::inventory
