#include "ui/settings/settings_page.h"

#include "models/changes/change_service.h"
#include "models/client/config_scope.h"
#include "models/session/cluster_session.h"
#include "ui/changes/change_flow.h"
#include "ui/changes/settings_editor.h"
#include "ui/widgets/card.h"
#include "ui/widgets/table_view.h"

#include <QComboBox>
#include <QVBoxLayout>

namespace ui::settings {

using models::client::ConfigResource;
using models::client::ResourceKind;
using models::session::BrokerState;
using models::session::ClusterSession;
using models::session::SessionState;

namespace {
constexpr int kComparedMax = 8; ///< brokers whose settings are compared
}

SettingsPage::SettingsPage(shell::PageContext& context, ClusterSession* session, models::changes::ChangeService* service, QWidget* parent)
    : Page(context, parent), m_session(session), m_flow(new changes::ChangeFlow(service, context, this)) {
    auto* page = widgets::pageLayout(this);
    m_scope = new QComboBox(this);
    m_scope->setAccessibleName(tr("Scope"));
    m_scope->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    m_editor = new changes::SettingsEditor(service, m_flow, this);
    m_editor->addTool(m_scope);
    page->addWidget(m_editor, 1);
    m_listState.attach(this, m_editor->table(), m_editor->search());

    auto& actions = context.actions();
    const QString here = QStringLiteral("settings");
    m_again = actions.add({.id = QStringLiteral("settings.again"),
                           .text = tr("Refresh"),
                           .key = QKeySequence(tr("F5")),
                           .context = here,
                           .explanation = tr("Reload the settings"),
                           .run =
                               [this] {
                                   if (m_session->state() == SessionState::Failed)
                                       m_session->refresh();
                                   else
                                       m_session->refreshConfigs(asked());
                               }},
                          this);
    m_editor->setRefreshAction(m_again);
    m_discard = actions.add({.id = QStringLiteral("settings.discard"),
                             .text = tr("Discard"),
                             .context = here,
                             .explanation = tr("Undo all edits on this page"),
                             .run = [this] { m_editor->discard(); }},
                            this);
    m_apply = actions.add({.id = QStringLiteral("settings.apply"),
                           .text = tr("Apply…"),
                           .key = QKeySequence(tr("Ctrl+S")),
                           .context = here,
                           .safety = shell::Safety::Changes,
                           .explanation = tr("Review the plan and apply the new values"),
                           .run = [this] { m_editor->apply(); }},
                          this);
    m_changeable =
        actions.add({.id = QStringLiteral("settings.changeable"),
                     .text = tr("Editable only"),
                     .key = QKeySequence(tr("Ctrl+I")),
                     .context = here,
                     .explanation = tr("Hide settings that need a broker restart"),
                     .run =
                         [this] {
                             m_editor->table()->setRowFilter([this](int at) {
                                 return !m_changeable->isChecked() || !m_editor->model()->rowAt(at).entry.readOnly;
                             });
                             this->context().setState({m_place.cluster, QStringLiteral("settings"), {}, {}},
                                                      QStringLiteral("changeable"), m_changeable->isChecked());
                         }},
                    this);
    m_changeable->setCheckable(true);
    connect(m_scope, &QComboBox::activated, this, [this] { this->context().go({m_place.cluster, QStringLiteral("settings"), m_scope->currentData().toString(), {}}); });
    connect(m_editor, &changes::SettingsEditor::changed, this, [this] { refresh(); });
    connect(m_editor, &changes::SettingsEditor::applied, this, [this] {
        if (isVisible())
            m_session->refreshConfigs(asked());
    });
    connect(session, &ClusterSession::brokersChanged, this, [this] {
        fillScopes();
        takeConfigs();
    });
    connect(session, &ClusterSession::configChanged, this, [this](const ConfigResource& resource) {
        if (resource.kind == ResourceKind::Broker && (m_place.name.isEmpty() || resource == asked()))
            takeConfigs();
    });
    connect(session, &ClusterSession::stateChanged, this, [this] { takeConfigs(); });
    connect(session, &ClusterSession::readOnlyChanged, this, [this] { refresh(); });
}

void SettingsPage::open(const shell::Location& place) {
    if (m_place.isEmpty()) {
        m_changeable->setChecked(context().state({place.cluster, QStringLiteral("settings"), {}, {}}, QStringLiteral("changeable")).toBool());
        m_editor->table()->setRowFilter([this](int row) { return !m_changeable->isChecked() || !m_editor->model()->rowAt(row).entry.readOnly; });
    }
    m_place = place;
    fillScopes();
    m_editor->setResource({ResourceKind::Broker, place.name}, place.name.isEmpty()
                                                                  ? tr("All brokers without their own value.")
                                                                  : tr("Broker %1 only.").arg(place.name));
    m_listState.restore(place);
    takeConfigs();
    refresh();
}

void SettingsPage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    takeConfigs();
}

ConfigResource SettingsPage::asked() const {
    if (!m_place.name.isEmpty())
        return {ResourceKind::Broker, m_place.name};
    const auto brokers = m_session->brokers();
    if (brokers)
        for (const auto& broker : brokers->brokers)
            if (broker.state == BrokerState::Up)
                return {ResourceKind::Broker, QString::number(broker.id)};
    return {ResourceKind::Broker, {}};
}

void SettingsPage::fillScopes() {
    const auto brokers = m_session->brokers();
    QStringList names{QString()};
    if (brokers)
        for (const auto& broker : brokers->brokers)
            names << QString::number(broker.id);
    if (!names.contains(m_place.name))
        names << m_place.name;
    QStringList shown;
    for (int i = 0; i < m_scope->count(); ++i)
        shown << m_scope->itemData(i).toString();
    if (shown != names) {
        m_scope->clear();
        for (const auto& name : names)
            m_scope->addItem(name.isEmpty() ? tr("All brokers") : tr("Broker %1").arg(name), name);
    }
    m_scope->setCurrentIndex(static_cast<int>(names.indexOf(m_place.name)));
}

void SettingsPage::takeConfigs() {
    if (m_place.isEmpty() || !isVisible()) // Asking the session for settings makes it reload old ones.
        return;
    const auto resource = asked();
    int differing = 0;
    if (resource.name.isEmpty()) {
        // Nobody to ask yet.
        const auto& error = m_session->stateError();
        const bool failed = m_session->state() == SessionState::Failed;
        const models::Error none{models::ErrorCode::Unreachable, tr("settings of all brokers"), tr("no broker is up"), 0};
        m_editor->setEntries(nullptr, failed ? &error : m_session->brokers() ? &none : nullptr);
    } else {
        const auto configs = m_session->configs(resource);
        const models::Error* error = configs.errors.isEmpty() ? nullptr : &configs.errors.first().error;
        if (configs && m_place.name.isEmpty()) {
            QList<QList<models::client::ConfigEntry>> all{configs->entries};
            const auto brokers = m_session->brokers();
            for (const auto& broker : brokers->brokers) {
                const ConfigResource other{ResourceKind::Broker, QString::number(broker.id)};
                if (all.size() >= kComparedMax || broker.state != BrokerState::Up || other == resource)
                    continue;
                if (const auto theirs = m_session->configs(other))
                    all.append(theirs->entries);
            }
            const auto shared = models::client::commonToBrokers(all, &differing);
            m_editor->setEntries(&shared);
        } else {
            m_editor->setEntries(configs ? &configs->entries : nullptr, error);
        }
    }
    m_editor->setNote(differing > 0 ? tr("Choose a broker to see the values that differ.") : QString());
    refresh();
}

void SettingsPage::refresh() {
    m_apply->setRefusal(m_editor->refusal());
    m_discard->setRefusal(m_editor->pendingEditCount() > 0 ? QString() : tr("No settings were edited"));
    m_again->setRefusal(m_session->handle() == nullptr && m_session->state() != SessionState::Failed ? tr("The cluster is not connected") : QString());
    emit headerChanged();
}

shell::PageHeader SettingsPage::header() const {
    shell::PageHeader header;
    header.title = tr("Brokers");
    header.quiet = {m_changeable, m_again};
    header.actions = header.quiet;
    if (const int edits = m_editor->pendingEditCount(); edits > 0) {
        header.pills.append({tr("%n unapplied change(s)", nullptr, edits), theme::Tone::Warn});
        header.actions << m_discard << m_apply;
        header.primary = m_apply;
    }
    return header;
}

QWidget* SettingsPage::firstFocus() { return m_editor->table(); }

} // namespace ui::settings
