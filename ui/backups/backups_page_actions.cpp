// The actions of the Backups page, and the changes that they start.
#include "ui/backups/backups_page.h"

#include "models/backup/backup_queries.h"
#include "models/base/flag_hints.h"
#include "models/base/moment.h"
#include "models/base/task.h"
#include "models/changes/cluster_reads.h"
#include "models/changes/poller.h"
#include "models/client/secret_parameters.h"
#include "models/session/cluster_session.h"
#include "ui/backups/copies_card.h"
#include "ui/backups/place_dialogs.h"
#include "ui/backups/place_reader.h"
#include "ui/backups/points_card.h"
#include "ui/backups/restore_panel.h"
#include "ui/changes/operation_form.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/button.h"

namespace ui::backups {

using namespace Qt::StringLiterals;
using models::operations::Answer;
using models::operations::Arguments;

namespace {

Arguments argumentsFor(const models::backup::Address& address) {
    Arguments arguments;
    arguments.add(u"place"_s, address.place);
    if (!address.passphrase.isEmpty())
        arguments.add(models::client::kPassphraseParameter, address.passphrase);
    return arguments;
}

QString refusalOf(const changes::ChangeFlow* flow) {
    const auto refusal = flow->service()->refusal();
    return refusal ? shell::whatFailed(*refusal) : QString();
}

} // namespace

void BackupsPage::addActions() {
    const auto add = [this](const QString& id, const QString& text, const QString& explanation,
                            const std::function<void()>& run, shell::Safety safety = shell::Safety::Harmless,
                            const QKeySequence& key = {}) {
        return context().actions().add({.id = u"backups."_s + id,
                                        .text = text,
                                        .key = key,
                                        .context = u"backups"_s,
                                        .safety = safety,
                                        .explanation = explanation,
                                        .run = run},
                                       this);
    };
    const auto show = [this](const models::backup::Address& address) { showAddress(address); };
    m_create = add(u"create"_s, tr("Back up\u2026"), tr("Save topics to a folder or a bucket"), [this, show] {
        const auto last = note().topics.isEmpty() ? models::store::BackupNote() : note();
        askToBackUp(last, m_addresses.value(last.place).passphrase, m_tools.hasMasks(), m_flow, show, this);
    });
    m_browse = add(u"browse"_s, tr("Open a backup\u2026"), tr("Show the points of a backup in a folder or a bucket"),
                   [this, show] { askForBackup({}, m_flow, show, this); });
    m_unlock = widgets::localAction(this, tr("Enter passphrase\u2026"),
                                    [this, show] { askForBackup(m_place, m_flow, show, this); });
    m_verify =
        add(u"verify"_s, tr("Verify"), tr("Read every file of the backup, and look for damage"), [this] { verify(); });
    m_restore = add(
        u"restore"_s, tr("Restore\u2026"), tr("Restore topics from a backup"),
        [this] {
            if (m_review->isEnabled())
                return restore();
            context().notify(
                {tr("Open a backup, choose a point in time, and tick the topics to restore."), theme::Tone::Info});
            firstFocus()->setFocus(Qt::TabFocusReason);
        },
        shell::Safety::Changes);
    m_review = widgets::localAction(this, tr("Review restore\u2026"), [this] { restore(); });
    m_more = add(
        u"restore-form"_s, tr("More options\u2026"),
        tr("Restore with patterns, other settings, or the originals of masked fields"),
        [this] { openForm(u"backup restore"_s, targetFlow()); }, shell::Safety::Changes);
    m_open = add(u"open"_s, tr("Open as a cluster\u2026"), tr("Start a local cluster with the content of a backup"),
                 [this] { openForm(u"backup open"_s, m_flow); });
    m_prune = add(u"prune"_s, tr("Remove old points\u2026"), tr("Remove old points from a backup"),
                  [this] { openForm(u"backup prune"_s, m_flow); });
    m_forget = add(u"forget"_s, tr("Forget this backup"), tr("Remove this backup from the list, and keep its files"),
                   [this] { m_flow->start(models::backup::forgettingOf(m_place)); });
    m_reload = add(
        u"reload"_s, tr("Refresh"), tr("Read the backup again"),
        [this] {
            m_points->strip()->markUnread();
            m_poller->refresh();
            readPlace();
        },
        shell::Safety::Harmless, QKeySequence(tr("F5")));
}

void BackupsPage::updateActions() {
    const QString noPlace = m_place.isEmpty() ? tr("Open a backup first") : QString();
    const bool needsPassphrase = note().isEncrypted && m_addresses.value(m_place).passphrase.isEmpty();
    m_create->setRefusal(refusalOf(m_flow));
    m_more->setRefusal(m_panel->targetKey().isEmpty() ? tr("Choose a connected cluster") : refusalOf(targetFlow()));
    m_forget->setRefusal(note().place.isEmpty() ? tr("Samsa does not watch this backup") : QString());
    m_verify->setRefusal(!m_verifying.isEmpty() ? tr("A backup is being verified")
                         : needsPassphrase      ? tr("Enter the passphrase first")
                                                : noPlace);
    m_review->setEnabled(showsChosenPoint() && m_tickNone->isEnabled() && m_panel->problem().isEmpty() &&
                         m_more->isEnabled());
    m_review->setToolTip(m_more->isEnabled() ? QString() : m_more->toolTip());
    m_copies->updateActions();
}

void BackupsPage::followTicks() {
    const auto ticked = m_topics->ticked();
    m_panel->setTicked(ticked, m_topics->problem());
    m_topicsCard->setNote(
        tr("%1 of %2 ticked").arg(models::format::count(ticked.size()), models::format::count(m_point.topics.size())));
    m_tickAll->setEnabled(ticked.size() < m_point.topics.size());
    m_tickNone->setEnabled(!ticked.isEmpty());
    updateActions();
}

void BackupsPage::followClusters() {
    QList<std::pair<QString, QString>> clusters{{m_tools.cluster.session->key(), m_tools.cluster.session->name()}};
    for (const auto& each : m_tools.connected())
        if (each.session != m_tools.cluster.session)
            clusters.emplaceBack(each.session->key(), each.session->name());
    m_panel->setClusters(clusters);
}

void BackupsPage::followTarget() {
    const QString key = m_panel->targetKey();
    Cluster target = m_tools.cluster;
    for (const auto& each : m_tools.connected())
        target = each.session->key() == key ? each : target;
    delete m_targetPoller;
    m_targetStatus.reset();
    if (target.changes != m_flow->service()) {
        if (!m_flows.value(key)) {
            auto* flow = new changes::ChangeFlow(target.changes, context(), this);
            connect(target.changes, &QObject::destroyed, flow, [flow] { delete flow; });
            m_flows.insert(key, flow);
        }
        m_targetPoller = new models::changes::Poller(target.changes, models::backup::backupStatus, {},
                                                     m_flows.value(key), {.savedSettings = true});
        connect(m_targetPoller, &models::changes::Poller::answered, this, [this](const Answer& status) {
            m_targetStatus = status;
            showProgress();
        });
    }
    m_topics->setTarget(target.session);
    updateActions();
}

changes::ChangeFlow* BackupsPage::targetFlow() const {
    changes::ChangeFlow* other = m_flows.value(m_panel->targetKey());
    return other != nullptr ? other : m_flow;
}

void BackupsPage::verify() {
    m_verifying = m_place;
    showProgress();
    updateActions();
    const auto work = [arguments = argumentsFor(m_addresses.value(m_place, {m_place}))] {
        models::operations::Context none({}, {});
        return models::backup::verifyBackup(arguments, none);
    };
    const auto take = [this](const models::Result<Answer>& verified) {
        const QString place = std::exchange(m_verifying, {});
        showProgress();
        updateActions();
        m_reload->trigger();
        if (!verified)
            context().notify({shell::whatFailed(verified.error()), theme::Tone::Bad});
        else if (verified->ok)
            context().notify({tr("No file of %1 is damaged.").arg(place), theme::Tone::Good});
        else if (!models::backup::hasFoundDamage(*verified))
            context().notify(
                {tr("No file of %1 is damaged, but its newest point is incomplete.").arg(place), theme::Tone::Warn});
        else if (isVisible())
            showDamage(*verified, this);
        else
            context().notify({tr("The backup in %1 is damaged.").arg(place), theme::Tone::Bad});
    };
    models::task::run(this, work, take, models::task::Lane::Blocking);
}

void BackupsPage::restore() {
    auto change = m_panel->change();
    change.address = m_reader->catalog().address;
    change.choice.point = m_point.id;
    QStringList targets;
    for (const auto& name : std::as_const(change.choice.topics))
        targets.append(change.renames.value(name, name));
    if (targets.size() == m_point.topics.size() && targets.size() > 1)
        change.choice.topics.clear();
    auto* flow = targetFlow();
    const bool isOne = targets.size() == 1;
    const shell::Location result{
        flow->service()->clusterKey(), isOne ? u"messages"_s : u"topics"_s, isOne ? targets.first() : QString(), {}};
    const QString text =
        tr("The messages are in %1 on %2.").arg(models::changes::someOf(targets), flow->service()->clusterName());
    const auto showOutcome = [this, result, text, isOne, names = m_panel->change().choice.topics](
                                 const models::operations::Plan&, const models::changes::Applied& applied) {
        if (m_panel->change().choice.topics != names) // The user is preparing another restore.
            return;
        m_topics->clearTicks();
        m_panel->showRestored(text, models::withoutFlagHints(applied.leftOut.join(u' ')),
                              isOne ? tr("Open topic") : tr("Open topics"), [this, result] { context().go(result); });
    };
    // The service signals the outcome of a change right after the flow has been told that it is done.
    flow->start(change, true, [this, service = flow->service(), showOutcome] {
        connect(service, &models::changes::ChangeService::applied, this, showOutcome, Qt::SingleShotConnection);
    });
}

void BackupsPage::openForm(const QString& operation, changes::ChangeFlow* flow) {
    Arguments initial = argumentsFor(m_addresses.value(m_place, {m_place}));
    const auto entered = m_panel->change();
    initial.add(u"point"_s, m_points->strip()->chosenPoint());
    initial.add(u"topic"_s, entered.choice.topics.join(u", "));
    if (entered.choice.untilMs)
        initial.add(u"until"_s, models::momentText(*entered.choice.untilMs));
    for (const auto& [from, to] : entered.renames.asKeyValueRange())
        initial.add(u"rename"_s, from + u'=' + to);
    for (const auto& skipped : entered.skipped)
        initial.add(u"skip"_s, skipped);
    if (entered.appends)
        initial.add(u"append"_s, u"true"_s);
    changes::openOperationForm(operation, initial, flow, this);
}

} // namespace ui::backups
