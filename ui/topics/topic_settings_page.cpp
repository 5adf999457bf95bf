#include "ui/topics/topic_settings_page.h"

#include "models/topics/tiered_storage.h"
#include "ui/changes/settings_editor.h"
#include "ui/widgets/state_view.h"
#include "ui/widgets/table_view.h"

#include <QScrollArea>
#include <QSplitter>

namespace ui::topics {

using namespace Qt::StringLiterals;
using models::compaction::CompactionSettings;

TopicSettingsPage::TopicSettingsPage(shell::PageContext& context, models::session::ClusterSession* session,
                                     models::changes::ChangeService* changes, CompactionTools tools, QWidget* parent)
    : TopicPage(u"topic-settings"_s, context, session, changes, parent)
    , m_editor(new changes::SettingsEditor(context, changes, flow(), this))
    , m_compaction(new CompactionCard(context, session, std::move(tools), m_editor, this)) {
    auto* scroll = widgets::pageScroll(this); // With large text, both cards may not fit.
    auto* content = scroll->widget();
    auto* split = new QSplitter(Qt::Vertical, content);
    widgets::pageLayout(content)->addWidget(split, 1);
    split->setChildrenCollapsible(false);
    split->setHandleWidth(theme::kCardGap);
    split->addWidget(m_compaction);
    split->addWidget(m_editor);
    split->setStretchFactor(0, 1);
    split->setStretchFactor(1, 1);
    split->setSizes({380, 360}); // Six partitions and ten settings fit a window of the usual height.
    m_compaction->hide();
    m_stack = new widgets::StateStack(scroll, this);
    m_stack->state()->asCard();
    auto* whole = new QVBoxLayout(this);
    whole->setContentsMargins({});
    whole->addWidget(m_stack);
    m_editor->setRefreshAction(refreshAction());
    listState().attach(this, m_editor->table(), m_editor->search());
    makeActions();

    const auto reload = [this] { cluster()->refreshConfigs(m_editor->model()->resource()); };
    connect(refreshAction(), &QAction::triggered, this, reload);
    connect(m_editor, &changes::SettingsEditor::applied, this, reload);
    connect(m_editor, &changes::SettingsEditor::changed, this, &TopicSettingsPage::showEdits);
    connect(m_compaction, &CompactionCard::statusChanged, this, &TopicSettingsPage::headerChanged);
    connect(m_compaction, &CompactionCard::analysisStarted, this, [this] { chooseCompaction(true); });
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
    m_showCompaction = add({.id = u"compaction.show"_s,
                            .text = tr("Compaction"),
                            .key = QKeySequence(tr("Ctrl+Shift+O")),
                            .explanation = tr("Show or hide what the log cleaner removes"),
                            .run = [this] { chooseCompaction(m_showCompaction->isChecked()); }});
    m_showCompaction->setCheckable(true);
    m_discard = add({.id = u"compaction.discard"_s,
                     .text = tr("Discard"),
                     .explanation = tr("Undo all edits on this page"),
                     .run = [this] { m_editor->discard(); }});
    m_apply = add({.id = u"compaction.apply"_s,
                   .text = tr("Apply…"),
                   .key = QKeySequence(tr("Ctrl+S")),
                   .safety = shell::Safety::Changes,
                   .explanation = tr("Review the plan and apply the new values"),
                   .run = [this] { m_editor->apply(); }});
}

void TopicSettingsPage::chooseCompaction(bool shown) {
    setView(u"compaction"_s, shown ? u"1"_s : u"0"_s);
    showEdits();
}

void TopicSettingsPage::switchTopic() {
    m_compaction->setTopic(place());
    m_editor->setResource({models::client::ResourceKind::Topic, place().name}, tr("Topic %1.").arg(place().name),
                          CompactionSettings::names());
    m_editor->setEntries(nullptr);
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
    const auto* settings = m_editor->model();
    const QString choice = place().view.value(u"compaction"_s);
    const bool shown = choice.isEmpty() ? CompactionSettings::of(settings->values(false)).compacts ||
                                              CompactionSettings::of(settings->values(true)).compacts
                                        : choice == u"1";
    m_showCompaction->setChecked(shown);
    m_compaction->setVisible(shown);
    m_compaction->follow(choice == u"1");
    m_apply->setRefusal(topic() == nullptr ? tr("The topic is not available") : m_editor->refusal());
    m_discard->setRefusal(m_editor->pendingEditCount() > 0 ? QString() : tr("No settings were edited"));
    emit headerChanged();
}

shell::PageHeader TopicSettingsPage::header() const {
    shell::PageHeader header{location().name};
    if (topic() == nullptr)
        return header;
    const int edits = m_editor->pendingEditCount();
    if (edits > 0)
        header.pills.append({tr("%n unapplied change(s)", nullptr, edits), theme::Tone::Warn});
    if (m_editor->model()->rowCount() > 0) {
        const auto settings = CompactionSettings::of(m_editor->model()->values(false));
        header.pills.append(settings.compacts && settings.deletes
                                ? shell::Pill{tr("compact, delete"), theme::Tone::Accent}
                            : settings.compacts ? shell::Pill{tr("compacted"), theme::Tone::Accent}
                                                : shell::Pill{tr("deleted by age or size")});
    }
    header.quiet = edits > 0 ? QList{m_showCompaction, m_discard}
                             : QList{topicActions()->remove, topicActions()->clone, m_showCompaction};
    header.actions = header.quiet + QList{m_apply};
    header.primary = m_apply;
    return header;
}

QWidget* TopicSettingsPage::firstFocus() {
    return m_editor->table();
}

} // namespace ui::topics
