#include "ui/masking/mask_dialog.h"

#include "models/base/task.h"
#include "models/changes/change_service.h"
#include "models/masking/mask_changes.h"
#include "models/masking/topic_sample.h"
#include "ui/changes/change_form.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/button.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"
#include "ui/widgets/plain_table_view.h"

#include <QCoreApplication>
#include <QHBoxLayout>
#include <QHeaderView>

namespace ui::masking {
namespace {

using namespace Qt::StringLiterals;
using models::masking::kMethods;
using models::masking::Rule;

constexpr double kSideBySideScaleMax = 1.2; ///< With larger text, half of the width cuts the fields' names.

class MaskDialog : public changes::ChangeForm {
    Q_DECLARE_TR_FUNCTIONS(MaskDialog)
public:
    MaskDialog(changes::ChangeFlow* flow, models::masking::ClusterMasks* masks, QWidget* near,
               const MaskDialogOptions& options)
        : ChangeForm(tr("Masking rules of %1").arg(flow->service()->clusterName()),
                     tr("Masking guards against accidents on this computer. It is not access control."), flow, near)
        , m_masks(masks)
        , m_options(options) {
        setObjectName(u"maskDialog"_s);
        addForm();
        body()->addLayout(m_tables, 1);
        m_tables->setSpacing(theme::kPad);
        if (theme::of(this).textScale > kSideBySideScaleMax)
            m_tables->setDirection(QBoxLayout::TopToBottom);
        m_remove = widgets::localAction(this, tr("Remove…"), [this] { removeSelected(); });
        m_rules = addTable(tr("Rules"), rulesTable({}), {{u"topic"_s, 110}, {u"method"_s, 110}}, u"field"_s, m_remove);
        m_accept = widgets::localAction(this, tr("Mask selected…"), [this] { maskSelected(); });
        m_suggest = widgets::localAction(this, tr("Sample the topic"), [this] { suggest(); });
        m_suggested = addTable(tr("Suggestions"), suggestionsTable({}), {{u"field"_s, 200}, {u"method"_s, 100}},
                               u"reason"_s, m_accept, m_suggest);
        m_sampleNote = new widgets::PlainLabel({}, this);
        m_sampleNote->setWordWrap(true);
        body()->addWidget(m_sampleNote);
        setPanelSize({980, 620});

        connect(masks, &models::masking::ClusterMasks::changed, this, [this] { showRules(); });
        connect(masks, &QObject::destroyed, this, &QObject::deleteLater);
        connect(m_topic, &QLineEdit::textChanged, this, [this] { clearSuggestions(); });
        showRules();
        clearSuggestions();
        if (!options.topic.isEmpty())
            suggest();
        ask([this] { return enteredRule(); }, reloading());
        (options.topic.isEmpty()   ? static_cast<QWidget*>(m_topic)
         : options.field.isEmpty() ? static_cast<QWidget*>(m_field)
                                   : m_method)
            ->setFocus();
    }

private:
    void addForm() {
        m_topic = addLine(tr("Topic"), tr("A * matches any text"), m_options.topic);
        m_field = addLine(tr("Field"), u"value.customer.email"_s, m_options.field);
        widgets::setMono(m_topic);
        widgets::setMono(m_field);
        m_method = addChoices(tr("Method"), {tr("Pseudonym: equal values get the same substitute"),
                                             tr("Keep last 4: the rest becomes asterisks"),
                                             tr("Hide: every value becomes the same constant"),
                                             tr("Remove: the field is left out or empty")});
    }

    widgets::PlainTableView* addTable(const QString& title, const models::PlainTable& columns,
                                      const QHash<QString, int>& widths, const QString& stretch, QAction* forSelection,
                                      QAction* other = nullptr) {
        auto* head = new QHBoxLayout;
        head->addWidget(new widgets::PlainLabel(title, this, theme::Face::Strong), 1);
        auto* table = new widgets::PlainTableView(title, columns, widths, stretch, this);
        for (auto* action : {other, forSelection})
            if (action != nullptr)
                head->addWidget((new widgets::Button(action, theme::ButtonKind::Normal, this))->small());
        auto* column = new QVBoxLayout;
        column->addLayout(head);
        column->addWidget(table, 1);
        m_tables->addLayout(column, other != nullptr ? 5 : 4);
        table->setMinimumHeight(4 * table->verticalHeader()->defaultSectionSize());
        table->setSelectionMode(QAbstractItemView::ExtendedSelection);
        table->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
        const auto follow = [table, forSelection] { forSelection->setEnabled(!table->selectedKeys().isEmpty()); };
        connect(table->selectionModel(), &QItemSelectionModel::selectionChanged, this, follow);
        connect(table, &widgets::TableView::shownCountChanged, this, follow);
        connect(table, &widgets::TableView::rowActivated, forSelection, &QAction::trigger);
        follow();
        return table;
    }

    static QString keyOf(const Rule& rule) { return rule.topic + u' ' + toText(rule); }
    static models::PlainTable rulesTable(const QList<Rule>& rules) {
        models::PlainTable table{{{u"topic"_s, tr("Topic")}, {u"field"_s, tr("Field")}, {u"method"_s, tr("Method")}}};
        for (qsizetype i = 0; i < rules.size(); ++i)
            if (const auto& rule = rules[i]; rules.indexOf(rule) == i) // Two connections may have the same rule.
                table.rows.append({keyOf(rule), {{rule.topic}, {rule.field}, {toTitle(rule.method)}}});
        return table;
    }
    static models::PlainTable suggestionsTable(const QList<models::masking::Suggestion>& suggestions) {
        models::PlainTable table{{{u"field"_s, tr("Field")}, {u"method"_s, tr("Method")}, {u"reason"_s, tr("Reason")}}};
        for (const auto& [rule, reason] : suggestions)
            table.rows.append({keyOf(rule), {{rule.field}, {toTitle(rule.method)}, {reason}}});
        return table;
    }
    static QList<Rule> selectedIn(const widgets::TableView* table) {
        QList<Rule> rules;
        for (const auto& key : table->selectedKeys())
            if (const auto rule = models::masking::parseRule(key.section(u' ', 0, 0), key.section(u' ', 1)))
                rules.append(*rule);
        return rules;
    }

    void showRules() {
        const auto& masks = m_masks->current();
        m_rules->setRows(rulesTable(masks.rules));
        m_rules->setEmptyText(masks.problem.isEmpty() ? tr("No field is masked.")
                                                      : tr("The rules are not available: %1.").arg(masks.problem));
    }

    void clearSuggestions() {
        ++m_sampling;
        const QString topic = m_topic->text().trimmed();
        m_suggest->setEnabled(!topic.isEmpty() && !topic.contains(u'*'));
        m_suggested->setRows(suggestionsTable({}));
        m_suggested->setEmptyText(tr("Sample a topic to find fields that look personal."));
        m_sampleNote->clear();
    }

    void suggest() {
        clearSuggestions();
        if (const auto refusal = flow()->service()->refusal())
            return m_suggested->setEmptyText(shell::failureSentence(*refusal));
        const QString topic = m_topic->text().trimmed();
        m_suggest->setEnabled(false);
        m_suggested->setEmptyText(tr("Reading the newest messages of %1…").arg(topic));
        models::task::run(
            this,
            [config = flow()->service()->target().info().config, masks = m_masks->current(), topic,
             options = topic == m_options.topic ? m_options : MaskDialogOptions()] {
                return suggestForTopic(config, masks, topic, options.keyChoice, options.valueChoice);
            },
            [this, sampling = m_sampling](const models::Result<models::masking::TopicSuggestions>& found) {
                if (sampling == m_sampling)
                    showSuggestions(found);
            },
            models::task::Lane::Blocking);
    }

    void showSuggestions(const models::Result<models::masking::TopicSuggestions>& found) {
        m_suggest->setEnabled(true);
        if (!found)
            return m_suggested->setEmptyText(shell::failureSentence(found.error()));
        m_suggested->setRows(suggestionsTable(found->suggestions));
        m_suggested->setEmptyText(found->sampled == 0 ? tr("The topic has no messages.")
                                                      : tr("No unmasked field of the sample looks personal."));
        QString note =
            tr("Sampled %n message(s). Check the other fields yourself.", nullptr, static_cast<int>(found->sampled));
        if (found->unreadable > 0)
            note += u' ' + tr("%n message(s) could not be decoded.", nullptr, static_cast<int>(found->unreadable));
        m_sampleNote->setText(note);
    }

    [[nodiscard]] Outcome enteredRule() const {
        const QString field = m_field->text().trimmed();
        if (field.isEmpty() && !selectedIn(m_suggested).isEmpty())
            return models::masking::AddMasks{selectedIn(m_suggested)};
        if (field.isEmpty())
            return wrong(tr("Enter a field, such as value.customer.email, or select a suggestion."));
        const auto rule = models::masking::parseRule(m_topic->text().trimmed(),
                                                     field + u'=' + toId(kMethods[m_method->currentIndex()]));
        if (!rule)
            return std::unexpected(rule.error());
        return models::masking::AddMasks{{*rule}};
    }
    void maskSelected() { startChange(models::masking::AddMasks{selectedIn(m_suggested)}); }
    void removeSelected() { startChange(models::masking::RemoveMasks{selectedIn(m_rules)}); }
    void startChange(const models::operations::Change& change) {
        flow()->startFrom(this, change, [this](const models::Error& error) { showProblem(error); }, reloading());
    }
    /// It runs after the dialog is gone.
    [[nodiscard]] std::function<void()> reloading() const {
        return [masks = QPointer(m_masks)] {
            if (masks)
                masks->reload();
        };
    }

    models::masking::ClusterMasks* m_masks;
    const MaskDialogOptions m_options;
    QHBoxLayout* m_tables = new QHBoxLayout; ///< Side by side, each has room for a dozen rows.
    QLineEdit* m_topic = nullptr;
    QLineEdit* m_field = nullptr;
    QComboBox* m_method = nullptr; ///< In the order of kMethods.
    widgets::PlainTableView* m_rules = nullptr;
    widgets::PlainTableView* m_suggested = nullptr;
    widgets::PlainLabel* m_sampleNote = nullptr;
    QAction* m_remove = nullptr;
    QAction* m_accept = nullptr;
    QAction* m_suggest = nullptr;
    quint64 m_sampling = 0; ///< Counts the samples, so that the answer for an earlier topic is dropped.
};

} // namespace

widgets::Dialog* openMaskDialog(changes::ChangeFlow* flow, models::masking::ClusterMasks* masks, QWidget* near,
                                const MaskDialogOptions& options) {
    return new MaskDialog(flow, masks, near, options);
}

} // namespace ui::masking
