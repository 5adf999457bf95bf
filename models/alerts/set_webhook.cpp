// `webhook set` and `webhook remove`. The URL and the headers are secrets, so they reach no plan and no audit entry.

#include "models/alerts/alert_changes.h"
#include "models/alerts/alert_operations.h"
#include "models/alerts/text.h"
#include "models/alerts/webhook_sender.h"
#include "models/secrets/secret_client.h"

namespace models::alerts {

using namespace Qt::StringLiterals;

namespace {

QStringList formatNames() {
    return {u"json"_s, u"slack"_s, u"teams"_s};
}

QString webhookText(PayloadFormat format, qint64 heartbeatMs) {
    return heartbeatMs == 0
               ? titleOf(format)
               : Text::tr("%1, with a heartbeat every %2").arg(titleOf(format), typedDuration(heartbeatMs));
}

} // namespace

operations::ChangeType SetWebhook::type() {
    return {.kinds = {{u"SetWebhook"_s, Text::tr("Change webhook")}}, .needs = kAlertNeeds};
}

Result<SetWebhook> SetWebhook::fromJson(const QJsonObject& json) {
    return json[u"removes"].toBool() ? SetWebhook() : SetWebhook{Webhook()};
}

QJsonObject SetWebhook::toJson() const {
    return {{u"kind"_s, u"SetWebhook"_s}, {u"removes"_s, !webhook}};
}

QList<QStringList> SetWebhook::commands() const {
    if (!webhook)
        return {{u"webhook"_s, u"remove"_s}};
    QStringList words{u"webhook"_s, u"set"_s,      u"--url-file"_s,
                      u"FILE"_s,    u"--format"_s, formatNames().value(static_cast<int>(webhook->format))};
    if (!webhook->headers.isEmpty())
        words << u"--headers-file"_s << u"FILE"_s;
    if (webhook->heartbeatMs > 0)
        words << u"--heartbeat"_s << typedDuration(webhook->heartbeatMs).remove(u' ');
    return {words};
}

Result<operations::Plan> SetWebhook::plan(operations::Context& context) const {
    const auto before = TRY(storedAlerts(context)).webhook;
    const QString& cluster = context.cluster().name;
    operations::Plan plan;
    plan.title = (webhook ? Text::tr("Set the webhook of %1") : Text::tr("Remove the webhook of %1")).arg(cluster);
    if (!webhook && !before)
        return fail(ErrorCode::NothingToDo, plan.title, Text::tr("it has no webhook"));
    if (webhook)
        TRY(checkWebhookUrl(webhook->url));
    plan.action = webhook ? Text::tr("Set webhook") : Text::tr("Remove webhook");
    plan.doneText =
        (webhook ? Text::tr("Set the webhook of %1", "done") : Text::tr("Removed the webhook of %1")).arg(cluster);
    plan.headline = webhook ? Text::tr("Alerts of %1 will be posted to the webhook.").arg(cluster)
                            : Text::tr("Alerts of %1 will no longer be posted to a webhook.").arg(cluster);
    plan.target = Text::tr("webhook");
    plan.lines = {{plan.target, before ? webhookText(before->format, before->heartbeatMs) : QString(),
                   webhook ? webhookText(webhook->format, webhook->heartbeatMs) : QString()}};
    plan.consequences = {
        !webhook ? Text::tr("Alerts are then shown only on the desktop.")
        : storage == secrets::SecretStorage::Session
            ? Text::tr("The URL is not saved. The window posts alerts until Samsa closes.")
        : storage == secrets::SecretStorage::Keychain
            ? Text::tr("The URL is saved in the keychain.")
            : Text::tr("The URL is saved in the vault. Alerts are posted only while the vault is unlocked.")};
    plan.expectation = operations::fingerprint({QString::number(before ? before->savedMs : -1)});
    if (before) {
        if (webhook)
            plan.warnings = {
                Text::tr("The URL and headers are saved again. If they differ, the previous ones are gone.")};
        else
            plan.losses = {Text::tr("The saved URL and headers are deleted.")};
        plan.safety = webhook ? operations::Safety::Disruptive : operations::Safety::Destructive;
        plan.undoText = Text::tr("Cannot be undone, because the history keeps no secrets.");
    } else {
        plan.undo = SetWebhook();
        plan.undoText = Text::tr("Undo removes the webhook.");
    }
    return plan;
}

Result<QString> SetWebhook::apply(const client::ApprovedPlan&, operations::Context& context) const {
    const auto before = TRY(storedAlerts(context)).webhook;
    auto* secrets = TRY(context.backend<secrets::SecretClient>());
    const QString owner = webhookOwner(context.cluster().key);
    std::optional<WebhookEntry> entry;
    if (webhook) {
        TRY(secrets->keep(storage, owner, secretsOf(*webhook)));
        entry = {webhook->format, storage, webhook->heartbeatMs, QDateTime::currentMSecsSinceEpoch()};
    }
    TRY(writeAlerts(context,
                    [&entry](auto& connection, const QString& key) { return writeWebhook(connection, key, entry); }));
    if (before && (!webhook || before->storage != storage))
        if (const auto forgotten = secrets->forget(before->storage, owner); !forgotten)
            return Text::tr("the previous URL is no longer used, but it could not be deleted: %1")
                .arg(forgotten.error().why);
    return QString();
}

Result<operations::Verified> SetWebhook::verify(const operations::Plan&, operations::Context& context) const {
    const bool saved = TRY(storedAlerts(context)).webhook.has_value();
    return operations::Verified{saved ? Text::tr("it is saved") : Text::tr("none is saved"),
                                saved == webhook.has_value()};
}

namespace {

Result<operations::Change> webhookToSet(const operations::Arguments& arguments, const operations::Context& context) {
    Webhook webhook{.url = arguments.text(u"url"_s).trimmed()};
    TRY(checkWebhookUrl(webhook.url));
    webhook.headers = TRY(parseWebhookHeaders(arguments.text(u"headers"_s)));
    webhook.heartbeatMs = TRY(parseHeartbeat(arguments.text(u"heartbeat"_s)));
    webhook.format = arguments.has(u"format"_s)
                         ? static_cast<PayloadFormat>(formatNames().indexOf(arguments.text(u"format"_s)))
                         : formatForUrl(webhook.url);
    const bool hasKeychain = TRY(TRY(context.backend<secrets::SecretClient>())->status()).hasKeychain;
    return operations::Change(
        SetWebhook{webhook, hasKeychain ? secrets::SecretStorage::Keychain : secrets::SecretStorage::Vault});
}

} // namespace

void declareSetWebhook(operations::Registry& registry) {
    using Type = operations::Parameter::Type;
    registry.addChange<SetWebhook>();
    registry.add(
        {.id = u"webhook set"_s,
         .title = Text::tr("Choose where a cluster's alerts are posted"),
         .description =
             Text::tr("The URL and the headers are saved in the keychain, or else in the vault. To try a URL "
                      "first, run samsa watch --test-webhook."),
         .parameters =
             {{.name = u"url"_s, .type = Type::Secret, .help = Text::tr("The webhook's URL."), .required = true},
              {.name = u"headers"_s,
               .type = Type::Secret,
               .help = Text::tr("HTTP headers to send, one 'Name: value' per line.")},
              {.name = u"format"_s,
               .help = Text::tr("The format to post. By default, the URL's host decides."),
               .choices = formatNames()},
              {.name = u"heartbeat"_s, .help = Text::tr("Post a heartbeat this often, such as 5min.")}},
         .needs = kAlertNeeds,
         .examples = {{u"--url-file"_s, u"webhook.url"_s}},
         .change = webhookToSet,
         .forAssistants = false});
    registry.add({.id = u"webhook remove"_s,
                  .title = Text::tr("Stop posting a cluster's alerts"),
                  .needs = kAlertNeeds,
                  .examples = {{}},
                  .change = [](const operations::Arguments&, const operations::Context&) -> Result<operations::Change> {
                      return SetWebhook();
                  },
                  .forAssistants = false});
}

} // namespace models::alerts
