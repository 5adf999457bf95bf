#include "ui/audit/wording.h"

#include "models/base/format.h"
#include "models/topics/setting_guide.h"
#include "ui/widgets/many.h"

#include <QRegularExpression>

namespace ui::audit {

using namespace Qt::StringLiterals;
using models::audit::Outcome;

namespace {

/// The placeholder is the entry's target. Null for the kinds whose target does not fit into a sentence, and for those
/// that the log records before their work has ended.
const char* pastTenseOf(const QString& kind) {
    static const QHash<QString, const char*> sentences{
        {u"AbortHangingTransaction"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Aborted a hanging transaction: %1")},
        {u"AddConnection"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Added connection %1")},
        {u"AddLaterSchema"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Registered a schema under %1")},
        {u"AddMasks"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Added masking rules to %1")},
        {u"AddPartitions"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Added partitions to %1")},
        {u"AddSchema"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Registered a schema under %1")},
        {u"AlterAcls"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Changed ACLs: %1")},
        {u"AlterAlertRules"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Changed alert rules: %1")},
        {u"AlterConfig"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Changed the settings of %1")},
        {u"AlterConnectorOffsets"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Changed the offsets of connector %1")},
        {u"AlterQuota"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Changed the quota of %1")},
        {u"AlterScramUser"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Changed user %1")},
        {u"ConfigureCluster"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Changed the settings of cluster %1")},
        {u"CopyMessages"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Copied messages from %1")},
        {u"CreateBackup"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Backed up to %1")},
        {u"CreateConnector"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Created connector %1")},
        {u"CreateGroup"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Created group %1")},
        {u"CreateTopic"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Created topic %1")},
        {u"DeleteCluster"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Deleted cluster %1")},
        {u"DeleteConnector"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Deleted connector %1")},
        {u"DeleteGroup"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Deleted group %1")},
        {u"DeleteRecords"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Deleted messages from %1")},
        {u"DeleteSchemas"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Deleted schemas of %1")},
        {u"DeleteScramUser"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Deleted user %1")},
        {u"DeleteTopic"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Deleted topic %1")},
        {u"EditConnection"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Edited connection %1")},
        {u"EditConnector"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Edited connector %1")},
        {u"ElectLeaders"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Elected leaders for %1")},
        {u"ExportMessages"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Exported messages from %1")},
        {u"GrantAccess"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Gave %1 access")},
        {u"PauseConnector"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Paused connector %1")},
        {u"ProduceMessage"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Sent a message to %1")},
        {u"RemoveConnection"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Removed connection %1")},
        {u"RemoveMasks"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Removed masking rules from %1")},
        {u"RemoveMember"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Removed a member from group %1")},
        {u"ReplayMessages"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Sent messages to %1")},
        {u"ResetApplication"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Reset application %1")},
        {u"ResetCluster"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Reset cluster %1")},
        {u"ResetOffsets"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Reset the offsets of %1")},
        {u"ResetShareOffsets"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Reset the offsets of %1")},
        {u"RestartConnector"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Restarted connector %1")},
        {u"ResumeConnector"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Resumed connector %1")},
        {u"RewindCluster"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Rewound cluster %1")},
        {u"SendMessages"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Sent messages to %1")},
        {u"ShowOriginals"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Viewed the masked fields of %1")},
        {u"StopConnector"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Stopped connector %1")},
        {u"TakeSnapshot"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Took snapshot %1")},
        {u"Unlock"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Unlocked %1")},
        {u"UnregisterBroker"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Unregistered %1")},
    };
    return sentences.value(kind);
}

/// The placeholder is the broker's ID. The target of these kinds is "CLUSTER/ID".
const char* pastTenseOfBrokerAction(const QString& kind) {
    static const QHash<QString, const char*> sentences{
        {u"KillBroker"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Killed broker %1")},
        {u"PauseBroker"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Paused broker %1")},
        {u"RestartBroker"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Restarted broker %1")},
        {u"ResumeBroker"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Resumed broker %1")},
        {u"StartBroker"_s, QT_TRANSLATE_NOOP("ui::audit::Wording", "Started broker %1")},
    };
    return sentences.value(kind);
}

/// The log stores English.
constexpr QStringView kStoredDefaultMark = u" (default)";

QString settingValueText(const QString& name, const QString& stored) {
    if (!stored.endsWith(kStoredDefaultMark))
        return models::topics::settingShown(name, stored);
    return Wording::tr("%1 (default)")
        .arg(models::topics::settingShown(name, stored.chopped(kStoredDefaultMark.size())));
}

/// Returns how many messages a replay or an import has delivered, or -1 if its entry does not say so in English.
qint64 arrivedCountOf(const Wording::AuditEntry& entry) {
    static const QRegularExpression arrived(uR"(\A(\d[\d,]*) messages? arrived)"_s);
    const auto match = arrived.match(entry.detail);
    return entry.kind == u"ReplayMessages" && match.hasMatch() ? match.captured(1).remove(u',').toLongLong() : -1;
}

QString appliedChangeText(const Wording::AuditEntry& entry, const QString& target) {
    if (const qint64 count = arrivedCountOf(entry); count >= 0) {
        const QString sentence = entry.samsaCommand.contains(u" --to-original")
                                     ? Wording::tr("Resent %1 dead letter(s) to %2", nullptr, widgets::many(count))
                                     : Wording::tr("Sent %1 message(s) to %2", nullptr, widgets::many(count));
        return sentence.arg(models::format::count(count), target);
    }
    const bool isOneSetting =
        entry.kind == u"AlterConfig" && entry.after.contains(u": ") && !entry.after.contains(u'\n');
    if (isOneSetting) {
        const auto value = Wording::valuesOf(entry).last();
        if (!value.after.isEmpty())
            return Wording::tr("Set %1 of %2 to %3", "setting, topic, value").arg(value.what, target, value.after);
    }
    if (const char* sentence = pastTenseOfBrokerAction(entry.kind))
        return Wording::tr(sentence).arg(target.section(u'/', -1));
    const char* sentence = pastTenseOf(entry.kind);
    return sentence != nullptr ? Wording::tr(sentence).arg(target) : QString();
}

} // namespace

QString Wording::sentenceOf(const AuditEntry& entry) {
    const QString target = entry.target.simplified();
    const bool isApplied = entry.outcome == Outcome::Done && !entry.continues && !target.isEmpty();
    QString sentence = isApplied ? appliedChangeText(entry, target) : QString();
    if (sentence.isEmpty())
        sentence =
            target.isEmpty() ? entry.kindTitle : tr("%1: %2", "Delete topic: orders").arg(entry.kindTitle, target);
    return entry.undoes != 0 ? tr("Undo: %1").arg(sentence) : sentence;
}

QString Wording::originOf(const AuditEntry& entry) {
    const QString when = models::format::dateTime(entry.startedMs).section(u'.', 0, 0);
    if (entry.actor.isEmpty())
        return tr("Requested on %1.").arg(when);
    if (entry.via == u"window")
        return tr("Requested by %1 in the window on %2.").arg(entry.actor, when);
    if (entry.via == u"command line")
        return tr("Requested by %1 on the command line on %2.").arg(entry.actor, when);
    if (entry.via == u"MCP")
        return tr("Requested by %1 through an assistant on %2.").arg(entry.actor, when);
    return tr("Requested by %1 on %2.").arg(entry.actor, when);
}

QString Wording::resultOf(const AuditEntry& entry) {
    const QString detail = detailText(entry);
    switch (entry.outcome) {
    case Outcome::Done:
        return entry.continues ? tr("The cluster continued it in the background.") : QString();
    case Outcome::Incomplete:
        return tr("It is incomplete: %1").arg(detail);
    case Outcome::Refused:
        return detail.isEmpty() ? tr("Samsa refused it.") : tr("Samsa refused it: %1").arg(detail);
    case Outcome::Failed:
        return detail.isEmpty() ? tr("It failed.") : tr("It failed: %1").arg(detail);
    case Outcome::Unknown:
        return tr("It is not known whether the cluster applied it.");
    case Outcome::Intended:
        return tr("It has not finished yet.");
    }
    return {};
}

QList<models::audit::ValueLine> Wording::valuesOf(const AuditEntry& entry) {
    auto values = models::audit::valuesOf(entry);
    if (entry.kind != u"AlterConfig" && entry.kind != u"CreateTopic" && entry.kind != u"DeleteTopic")
        return values;
    for (auto& value : values) {
        const QString setting = value.what.section(u' ', -1); // A change of several topics names the topic first.
        for (QString* text : {&value.before, &value.after})
            if (!text->isEmpty())
                *text = settingValueText(setting, *text);
    }
    return values;
}

} // namespace ui::audit
