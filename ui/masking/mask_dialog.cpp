#include "ui/masking/mask_dialog.h"

#include "models/base/task.h"
#include "models/changes/change_service.h"
#include "models/masking/mask_changes.h"
#include "models/masking/topic_sample.h"
#include "ui/changes/change_form.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/button.h"
#include "ui/widgets/card.h"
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

constexpr int kMaskTablesWidth = 640; ///< The dialog has this width from the start, so that only its height changes.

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
        addRules();
        addForm();
        addSuggestions();
        body()->addStrut(kMaskTablesWidth);

        connect(masks, &models::masking::ClusterMasks::changed, this, [this] { showRules(); });
        connect(masks, &QObject::destroyed, this, &QObject::deleteLater);
        connect(m_topic, &QLineEdit::textChanged, this, [this] { clearSuggestions(); });
        showRules();
        clearSuggestions();
        if (!options.topic.isEmpty())
            suggest();
        ask([this] { return enteredRules(); }, reloading());
        (options.topic.isEmpty()   ? static_cast<QWidget*>(m_topic)
         : options.field.isEmpty() ? static_cast<QWidget*>(m_field)
                                   : m_method)
            ->setFocus();
        m_rules->selectionModel()->clear(); // The table has had the focus for a moment, which selects its first row.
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

    /// The rules stand above the form.
    void addRules() {
        m_rulesTitle = new widgets::PlainLabel({}, this, theme::Face::Strong);
        m_rulesTitle->setWordWrap(true);
        m_rules = makeTable(tr("Rules"), rulesTable({}), {{u"topic"_s, 140}, {u"method"_s, 110}}, u"field"_s);
        auto* remove = widgets::localAction(this, tr("Remove…"), [this] { removeSelected(); });
        m_remove = (new widgets::Button(remove, theme::ButtonKind::Normal, this))->small();
        const auto follow = [this, remove] { remove->setEnabled(!m_rules->selectedKeys().isEmpty()); };
        connect(m_rules->selectionModel(), &QItemSelectionModel::selectionChanged, this, follow);
        connect(m_rules, &widgets::TableView::shownCountChanged, this, follow);
        connect(m_rules, &widgets::TableView::rowActivated, remove, &QAction::trigger);
        follow();
        auto* head = new QHBoxLayout;
        head->addWidget(m_rulesTitle, 1);
        head->addWidget(m_remove);
        body()->insertLayout(0, head);
        body()->insertWidget(1, m_rules);
        body()->insertWidget(2, widgets::hairline(this));
    }

    void addSuggestions() {
        m_sampleNote = new widgets::PlainLabel({}, this, theme::Face::Text, theme::Ink::Secondary);
        m_sampleNote->setWordWrap(true);
        m_suggest = widgets::localAction(this, tr("Suggest fields"), [this] { suggest(); });
        auto* head = new QHBoxLayout;
        head->addWidget((new widgets::Button(m_suggest, theme::ButtonKind::Normal, this))->small());
        head->addWidget(m_sampleNote, 1);
        body()->addLayout(head);
        m_suggested =
            makeTable(tr("Suggestions"), suggestionsTable({}), {{u"field"_s, 200}, {u"method"_s, 100}}, u"reason"_s);
        connect(m_suggested, &widgets::TableView::rowActivated, this, [this] { maskSelected(); });
        body()->addWidget(m_suggested);
    }

    widgets::PlainTableView* makeTable(const QString& name, const models::PlainTable& columns,
                                       const QHash<QString, int>& widths, const QString& stretch) {
        auto* table = new widgets::PlainTableView(name, columns, widths, stretch, this);
        table->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
        return table;
    }

    /// The table is as high as its rows, up to a limit, and is hidden without any.
    static void showRows(widgets::PlainTableView* view, const models::PlainTable& table) {
        constexpr qsizetype kRowsInSightMax = 8;
        const auto lines = static_cast<int>(std::min(table.rows.size(), kRowsInSightMax)) + 1;
        view->setRows(table);
        view->setFixedHeight(lines * view->verticalHeader()->defaultSectionSize() + theme::kGap * 2);
        view->setVisible(!table.rows.isEmpty());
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
        showRows(m_rules, rulesTable(masks.rules));
        m_remove->setVisible(!masks.rules.isEmpty());
        if (!masks.problem.isEmpty())
            m_rulesTitle->setText(tr("The rules are not available: %1.").arg(masks.problem));
        else
            m_rulesTitle->setText(masks.rules.isEmpty() ? tr("No field is masked.") : tr("Masked fields"));
    }

    void clearSuggestions() {
        ++m_sampling;
        const QString topic = m_topic->text().trimmed();
        m_suggest->setEnabled(!topic.isEmpty() && !topic.contains(u'*'));
        showRows(m_suggested, suggestionsTable({}));
        m_sampleNote->clear();
    }

    void suggest() {
        clearSuggestions();
        if (const auto refusal = flow()->service()->refusal())
            return m_sampleNote->setText(shell::failureSentence(*refusal));
        const QString topic = m_topic->text().trimmed();
        m_suggest->setEnabled(false);
        m_sampleNote->setText(tr("Reading the newest messages of %1…").arg(topic));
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
            return m_sampleNote->setText(shell::failureSentence(found.error()));
        showRows(m_suggested, suggestionsTable(found->suggestions));
        QString note = tr("Select what to mask, and check the other fields yourself.");
        if (found->suggestions.isEmpty())
            note = found->sampled == 0 ? tr("The topic has no messages.")
                                       : tr("No unmasked field of the sample looks personal.");
        if (found->unreadable > 0)
            note += u' ' + tr("%n message(s) could not be decoded.", nullptr, static_cast<int>(found->unreadable));
        m_sampleNote->setText(note);
    }

    /// Adds the selected suggestions, and the rule in the form if it names a field.
    [[nodiscard]] Outcome enteredRules() const {
        QList<Rule> rules = selectedIn(m_suggested);
        if (const QString field = m_field->text().trimmed(); !field.isEmpty()) {
            const auto rule = models::masking::parseRule(m_topic->text().trimmed(),
                                                         field + u'=' + toId(kMethods[m_method->currentIndex()]));
            if (!rule)
                return std::unexpected(rule.error());
            rules.removeIf([&rule](const Rule& suggested) { return suggested.field == rule->field; });
            rules.prepend(*rule);
        }
        if (rules.isEmpty())
            return wrong(tr("Enter a field, such as value.customer.email, or select a suggestion."));
        return models::masking::AddMasks{rules};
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
    QLineEdit* m_topic = nullptr;
    QLineEdit* m_field = nullptr;
    QComboBox* m_method = nullptr; ///< In the order of kMethods.
    widgets::PlainTableView* m_rules = nullptr;
    widgets::PlainTableView* m_suggested = nullptr;
    widgets::PlainLabel* m_sampleNote = nullptr;
    widgets::PlainLabel* m_rulesTitle = nullptr;
    widgets::Button* m_remove = nullptr;
    QAction* m_suggest = nullptr;
    quint64 m_sampling = 0; ///< Counts the samples, so that the answer for an earlier topic is dropped.
};

} // namespace

widgets::Dialog* openMaskDialog(changes::ChangeFlow* flow, models::masking::ClusterMasks* masks, QWidget* near,
                                const MaskDialogOptions& options) {
    return new MaskDialog(flow, masks, near, options);
}

} // namespace ui::masking
