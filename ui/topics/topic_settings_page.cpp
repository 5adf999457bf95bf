#include "ui/topics/topic_settings_page.h"

#include "models/providers/provider_admin.h"
#include "models/topics/tiered_storage.h"
#include "ui/changes/settings_editor.h"
#include "ui/topics/cleanup_choices.h"
#include "ui/widgets/button.h"
#include "ui/widgets/card.h"
#include "ui/widgets/label.h"
#include "ui/widgets/state_view.h"
#include "ui/widgets/table_view.h"

#include <QFrame>
#include <QScrollArea>

namespace ui::topics {

using namespace Qt::StringLiterals;
using models::topics::CleanupSettings;

TopicSettingsPage::TopicSettingsPage(shell::PageContext& context, models::session::ClusterSession* session,
                                     models::changes::ChangeService* changes, CleanupTools tools, QWidget* parent)
    : TopicPage(u"topic-settings"_s, context, session, changes, parent)
    , m_editor(new changes::SettingsEditor(changes, flow(), this))
    // A provider's API may not know max.compaction.lag.ms.
    , m_choices(
          new CleanupChoices(m_editor->model(), !models::providers::hasProviderAdmin(session->config().client), this))
    , m_effect(new CleanupEffect(context, session, std::move(tools), m_editor->model(), this)) {
    constexpr int kTableAtLeast = 220;
    makeActions();
    auto* scroll = widgets::pageScroll(this); // In a small window, both cards do not fit.
    auto* column = widgets::pageLayout(scroll->widget());
    column->addWidget(m_cleanup = makeCleanupCard());
    column->addWidget(m_editor, 1);
    column->addWidget(m_buttons = makeButtons());
    m_editor->setMinimumHeight(theme::scaled(this, kTableAtLeast));
    m_stack = new widgets::StateStack(scroll, this);
    m_stack->state()->asCard();
    auto* whole = new QVBoxLayout(this);
    whole->setContentsMargins({});
    whole->addWidget(m_stack);
    m_editor->setRefreshAction(refreshAction());
    listState().attach(this, m_editor->table(), m_editor->search());

    const auto reload = [this] { cluster()->refreshConfigs(m_editor->model()->resource()); };
    connect(refreshAction(), &QAction::triggered, this, reload);
    connect(m_editor, &changes::SettingsEditor::applied, this, reload);
    connect(m_editor, &changes::SettingsEditor::changed, this, &TopicSettingsPage::showEdits);
    connect(m_choices, &CleanupChoices::typed, this, &TopicSettingsPage::showFooter);
    connect(m_effect, &CleanupEffect::statusChanged, this, &TopicSettingsPage::headerChanged);
    connect(session, &models::session::ClusterSession::configChanged, this,
            [this](const models::client::ConfigResource& resource) {
                if (resource == m_editor->model()->resource())
                    follow();
            });
}

void TopicSettingsPage::makeActions() {
    const auto add = [this](shell::ActionSpec spec) {
        spec.context = u"topic-settings"_s;
        return context().actions().add(std::move(spec), this);
    };
    m_discard = add({.id = u"compaction.discard"_s,
                     .text = tr("Discard"),
                     .explanation = tr("Undo all edits on this page"),
                     .run = [this] {
                         m_editor->discard();
                         m_choices->reset();
                     }});
    m_apply = add({.id = u"compaction.apply"_s,
                   .text = tr("Review changes…"),
                   .key = QKeySequence(tr("Ctrl+S")),
                   .safety = shell::Safety::Changes,
                   .explanation = tr("Review the plan and apply the new values"),
                   .run = [this] { m_editor->apply(); }});
}

QWidget* TopicSettingsPage::makeCleanupCard() {
    auto* card = new widgets::Card(this);
    card->setAccessibleName(tr("Cleanup"));
    auto* title = new QHBoxLayout;
    title->setContentsMargins(14, 9, 14, 9);
    title->addWidget(new widgets::PlainLabel(tr("Cleanup"), card, theme::Face::Strong));
    title->addStretch(1);
    auto* left = new QVBoxLayout;
    left->addLayout(title);
    left->addWidget(m_choices, 1);
    auto* line = new QFrame(card);
    line->setFrameShape(QFrame::VLine);
    line->setFixedWidth(1);
    auto* halves = new QHBoxLayout;
    halves->addLayout(left, 13);
    halves->addWidget(line);
    halves->addWidget(m_effect, 11);

    m_foot = new QWidget(card);
    m_footer = new widgets::PlainLabel({}, m_foot);
    m_footer->setWordWrap(true);
    auto* row = new QHBoxLayout;
    row->setContentsMargins(14, theme::kGap, theme::kGap, theme::kGap);
    row->setSpacing(theme::kGap);
    row->addWidget(m_footer, 1);
    row->addWidget(new widgets::Button(m_discard, theme::ButtonKind::Quiet, m_foot));
    row->addWidget(new widgets::Button(m_apply, theme::ButtonKind::Primary, m_foot));
    auto* foot = new QVBoxLayout(m_foot);
    foot->setContentsMargins({});
    foot->setSpacing(0);
    foot->addWidget(widgets::hairline(m_foot));
    foot->addLayout(row);
    m_foot->hide();
    card->body()->setContentsMargins(1, 1, 1, 1);
    card->body()->setSpacing(0);
    card->body()->addLayout(halves);
    card->body()->addWidget(m_foot);
    return card;
}

QWidget* TopicSettingsPage::makeButtons() {
    auto* buttons = new QWidget(this);
    auto* row = new QHBoxLayout(buttons);
    row->addStretch(1);
    row->addWidget(new widgets::Button(m_discard, theme::ButtonKind::Quiet, buttons));
    row->addWidget(new widgets::Button(m_apply, theme::ButtonKind::Primary, buttons));
    return buttons;
}

void TopicSettingsPage::switchTopic() {
    m_effect->setTopic(place());
    m_editor->setResource({models::client::ResourceKind::Topic, place().name}, tr("Topic %1.").arg(place().name),
                          CleanupSettings::names());
    m_editor->setEntries(nullptr);
    m_choices->reset();
    m_generation = 0;
}

void TopicSettingsPage::showTopic() {
    if (topic() == nullptr) {
        explainMissingTopic(m_stack->state());
        m_stack->showState();
    } else {
        m_stack->showContent();
        const auto configs = cluster()->configs(m_editor->model()->resource()); // This also reloads old ones.
        if (std::exchange(m_generation, configs.generation) != configs.generation) {
            if (configs && models::topics::isTiered(configs->entries))
                m_editor->setResource(
                    configs->resource, tr("Topic %1.").arg(place().name),
                    models::topics::tierSettingNames() +
                        QStringList{u"retention.ms"_s, u"retention.bytes"_s, u"segment.ms"_s, u"segment.bytes"_s});
            m_editor->setEntries(configs ? &configs->entries : nullptr,
                                 configs.errors.isEmpty() ? nullptr : &configs.errors.first().error);
        }
    }
    showEdits();
}

void TopicSettingsPage::showEdits() {
    m_cleanup->setVisible(m_editor->model()->values(false).contains(u"cleanup.policy"_s));
    m_buttons->setVisible(m_cleanup->isHidden() && m_editor->pendingEditCount() > 0);
    m_choices->refresh();
    m_effect->follow(place().view.value(u"compaction"_s) == u"1");
    showFooter();
    emit headerChanged();
}

void TopicSettingsPage::showFooter() {
    const int edits = m_editor->pendingEditCount();
    const bool isOn = CleanupSettings::of(m_editor->model()->values(false)).compact;
    const bool willBeOn = CleanupSettings::of(m_editor->model()->values(true)).compact;
    const QString problem = m_choices->problem();
    m_foot->setVisible(edits > 0 || !problem.isEmpty());
    m_footer->setText(problem.isEmpty() && willBeOn && !isOn ? tr("Compaction is off until you apply this.") : problem);
    m_footer->setInk(problem.isEmpty() ? theme::Ink::Primary : theme::Ink::Bad);
    m_apply->setText(edits > 0 ? tr("Review %n change(s)…", nullptr, edits) : tr("Review changes…"));
    m_apply->setRefusal(topic() == nullptr  ? tr("The topic is not available")
                        : problem.isEmpty() ? m_editor->refusal()
                                            : problem);
    m_discard->setRefusal(edits > 0 || !problem.isEmpty() ? QString() : tr("No settings were edited"));
}

shell::PageHeader TopicSettingsPage::header() const {
    shell::PageHeader header{location().name};
    if (topic() == nullptr)
        return header;
    if (const int edits = m_editor->pendingEditCount(); edits > 0)
        header.pills.append({tr("%n unapplied change(s)", nullptr, edits), theme::Tone::Warn});
    return header;
}

QWidget* TopicSettingsPage::firstFocus() {
    return m_editor->table();
}

} // namespace ui::topics
