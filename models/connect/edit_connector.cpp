#include "models/changes/cluster_reads.h"
#include "models/connect/connector_plans.h"
#include "models/connect/responses.h"
#include "models/connect/secret_masking.h"
#include "models/connect/text.h"

#include <QJsonArray>

namespace models::connect {

using namespace Qt::StringLiterals;
using operations::Plan;
using operations::Verified;

namespace {

/// A connector's settings before and after an edit, with their secrets.
struct ClearEdit {
    Config before;
    Config after;
    QSet<QString> passwords;
};

Result<ClearEdit> resolveEdit(const EditConnector& edit, ConnectClient& client) {
    if (edit.set.value(u"name"_s, edit.name) != edit.name)
        return fail(
            ErrorCode::Invalid, {},
            Text::tr("These settings are for %1. A connector cannot be renamed.").arg(edit.set.value(u"name"_s)));
    ClearEdit clear{TRY(client.clearConfig(edit.name)), {}, edit.passwords};
    clear.before.insert(u"name"_s, edit.name);
    clear.after = edit.removeOthers ? Config() : clear.before;
    for (const auto& name : edit.remove)
        clear.after.remove(name);
    clear.after.insert(edit.set);
    clear.after.insert(u"name"_s, edit.name);
    clear.passwords += TRY(client.passwordsOf(clear.before));
    clear.passwords += TRY(client.passwordsOf(clear.after));
    const auto restored = TRY(withSecretsRestored(edit.set, clear.before, clear.passwords));
    clear.after.insert(restored);
    return clear;
}

/// Fills in the undo, which can restore a secret only if the connector still has it.
void addUndoOfEdit(Plan& plan, const QString& cluster, const QString& name, const ClearEdit& clear) {
    EditConnector undo = editBetween(cluster, name, clear.after, clear.before);
    QStringList lost;
    for (const auto& setting : undo.set.keys()) {
        const Config masked{{setting, maskedValue(setting, clear.before.value(setting), clear.passwords)}};
        const auto restored = withSecretsRestored(masked, clear.after, clear.passwords);
        if (restored && restored->value(setting) == clear.before.value(setting)) {
            undo.set.insert(masked);
        } else {
            undo.set.remove(setting);
            lost.append(setting);
        }
    }
    undo.unrestored = lost;
    plan.undoIsPartial = !lost.isEmpty();
    if (!undo.set.isEmpty() || !undo.remove.isEmpty())
        plan.undo = undo;
    plan.undoText =
        lost.isEmpty() ? Text::tr("Undo restores the previous settings.")
        : plan.undo ? Text::tr("Undo restores the previous settings except %1, because Samsa keeps no copy of secrets.")
                          .arg(changes::someOf(lost))
                    : Text::tr("This cannot be undone, because Samsa keeps no copy of the previous secret of %1.")
                          .arg(changes::someOf(lost));
}

Result<operations::Change> editOf(const operations::Arguments& arguments, operations::Context&) {
    EditConnector edit{arguments.text(u"connect"_s), arguments.text(u"connector"_s), TRY(settingsOf(arguments)),
                       arguments.texts(u"unset"_s), arguments.has(u"file"_s) && !arguments.flag(u"merge"_s)};
    if (edit.set.isEmpty() && edit.remove.isEmpty())
        return fail(ErrorCode::Invalid, {}, Text::tr("Say what to change with --set, --unset or --file."));
    for (const auto& name : std::as_const(edit.remove))
        edit.set.remove(name);
    return edit;
}

} // namespace

EditConnector editBetween(const QString& cluster, const QString& name, const Config& before, const Config& after) {
    EditConnector edit{cluster, name};
    for (auto setting = after.begin(); setting != after.end(); ++setting)
        if (!before.contains(setting.key()) || before.value(setting.key()) != *setting)
            edit.set.insert(setting.key(), *setting);
    for (const auto& setting : before.keys())
        if (!after.contains(setting) && setting != u"name")
            edit.remove.append(setting);
    return edit;
}

operations::ChangeType EditConnector::type() {
    return {{{u"EditConnector"_s, Text::tr("Edit connector")}}, kNeedsConnect};
}

QJsonObject EditConnector::toJson() const {
    auto json = changeJson(u"EditConnector"_s, cluster, name);
    json.insert(u"set", jsonOf(maskedConfig(set, passwords)));
    json.insert(u"remove", QJsonArray::fromStringList(remove));
    json.insert(u"removeOthers", removeOthers);
    if (!unrestored.isEmpty())
        json.insert(u"unrestored", QJsonArray::fromStringList(unrestored));
    return json;
}

Result<EditConnector> EditConnector::fromJson(const QJsonObject& json) {
    return EditConnector{json[u"connect"].toString(),
                         json[u"name"].toString(),
                         configOf(json[u"set"].toObject()),
                         json[u"remove"].toVariant().toStringList(),
                         json[u"removeOthers"].toBool(),
                         {},
                         json[u"unrestored"].toVariant().toStringList()};
}

QList<QStringList> EditConnector::commands() const {
    if (removeOthers)
        return {commandWords(u"edit"_s, cluster, name, {u"--file"_s, u"<connector.json>"_s})};
    QStringList options = settingOptions(set, passwords);
    if (options.contains(u"--file"))
        options.append(u"--merge"_s);
    for (const auto& setting : remove)
        options << u"--unset"_s << setting;
    return {commandWords(u"edit"_s, cluster, name, options)};
}

Result<Plan> EditConnector::plan(operations::Context& context) const {
    const auto [client, connector] = TRY(findConnector(context, cluster, name));
    Plan plan = TRY(startPlan(context, *client, name));
    auto clear = TRY(resolveEdit(*this, *client));
    EditConnector decided = editBetween(connector.cluster, name, clear.before, clear.after);
    if (decided.set.isEmpty() && decided.remove.isEmpty())
        return fail(ErrorCode::NothingToDo, {}, Text::tr("%1 already has these settings").arg(name));
    clear.passwords += TRY(validateForPlan(plan, *client, clear.after, decided.set.keys(), name));

    const Config before = maskedConfig(clear.before, clear.passwords);
    const Config after = maskedConfig(clear.after, clear.passwords);
    QStringList changed = decided.set.keys() + decided.remove;
    changed.sort();
    QJsonObject patch;
    bool hasSecrets = false;
    for (const auto& setting : std::as_const(changed)) {
        const bool looksTheSame = before.value(setting) == after.value(setting);
        const QString note = looksTheSame && hasMask(after.value(setting)) ? Text::tr("new secret") : QString();
        plan.lines.append(operations::essential({setting, before.value(setting), after.value(setting), note}));
        patch.insert(setting, after.contains(setting) ? QJsonValue(after.value(setting)) : QJsonValue());
        hasSecrets = hasSecrets || after.value(setting) != clear.after.value(setting);
        if (decided.set.contains(setting)) // It keeps its masks, so that the secrets are read again when it is applied.
            decided.set.insert(setting, set.value(setting));
    }
    decided.passwords = clear.passwords;
    plan.change = decided;
    plan.title = Text::tr("Edit connector %1").arg(name);
    plan.action = Text::tr("Save settings");
    plan.doneText = Text::tr("Saved the settings of %1").arg(name);
    plan.headline = Text::tr("%n setting(s) of %1 will change.", nullptr, static_cast<int>(changed.size())).arg(name);
    const bool isIdle = connector.ownState == State::Paused || connector.ownState == State::Stopped;
    plan.consequences.append(isIdle ? Text::tr("The settings take effect when the connector is resumed.")
                                    : Text::tr("The connector and its tasks restart with the new settings."));
    if (!unrestored.isEmpty())
        plan.warnings.append(Text::tr("The new secret in %1 stays, because Samsa keeps no copy of the previous one.")
                                 .arg(changes::someOf(unrestored)));
    if (changed.contains(u"consumer.override.group.id"))
        plan.warnings.append(
            Text::tr("The sink's offsets belong to its group, so it starts from those of the new group."));
    if (changed.contains(u"errors.tolerance") && after.value(u"errors.tolerance"_s) == u"all" &&
        connector.type == ConnectorType::Sink && !client->cluster().isCloud &&
        after.value(u"errors.deadletterqueue.topic.name"_s).isEmpty())
        plan.warnings.append(
            Text::tr("Without errors.deadletterqueue.topic.name, the sink drops bad messages without a copy."));
    plan.safety = isIdle ? operations::Safety::Safe : operations::Safety::Disruptive;
    addUndoOfEdit(plan, connector.cluster, name, clear);
    plan.expectation = operations::fingerprint(settingFacts(before) << u"connector"_s << name);
    plan.command = hasSecrets || client->cluster().isCloud
                       ? curlLine(*client, "PUT", name, u"/config"_s, u"@connector.json"_s)
                       : curlLine(*client, "PATCH", name, u"/config"_s, jsonLine(patch));
    return plan;
}

Result<QString> EditConnector::apply(const client::ApprovedPlan& approved, operations::Context& context) const {
    auto* client = TRY(clientOf(context, cluster));
    const auto clear = TRY(resolveEdit(*this, *client));
    TRY(client->replaceConfig(approved, name, clear.after));
    return QString();
}

Result<Verified> EditConnector::verify(const Plan&, operations::Context& context) const {
    auto* client = TRY(clientOf(context, cluster));
    const auto clear = TRY(resolveEdit(*this, *client));
    // Confluent Cloud never shows a secret, so only the other settings can be compared there.
    const bool seen = client->cluster().isCloud
                          ? maskedConfig(clear.before, clear.passwords) == maskedConfig(clear.after, clear.passwords)
                          : clear.before == clear.after;
    return Verified{
        seen ? Text::tr("the worker has the new settings") : Text::tr("the worker still has the old settings"), seen};
}

void declareEditConnector(operations::Registry& registry) {
    using operations::Parameter;
    registry.addChange<EditConnector>();
    const Parameter unset{.name = u"unset"_s, .help = Text::tr("A setting to remove."), .repeated = true};
    const Parameter merge{.name = u"merge"_s,
                          .type = Parameter::Type::Flag,
                          .help = Text::tr("Keep the settings that the file does not name.")};
    registry.add(
        {.id = u"connector edit"_s,
         .title = Text::tr("Change a connector's settings"),
         .description = Text::tr("A file replaces all settings, unless --merge is given. The value %1 keeps the "
                                 "secret that the connector has.")
                            .arg(kMask),
         .parameters = QList<Parameter>{connectorParameter()} + settingParameters()
                       << unset << merge << connectParameter(),
         .needs = kNeedsConnect,
         .examples = {{u"orders-archive"_s, u"--set"_s, u"tasks.max=2"_s},
                      {u"orders-archive"_s, u"--file"_s, u"connector.json"_s}},
         .change = editOf});
}

} // namespace models::connect
