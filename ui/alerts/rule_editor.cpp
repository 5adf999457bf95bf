#include "ui/alerts/rule_editor.h"

#include "models/alerts/alert_changes.h"
#include "models/alerts/rule_duration.h"
#include "models/base/format.h"
#include "models/base/moment.h"
#include "models/base/names.h"
#include "models/base/typed_words.h"
#include "models/session/cluster_session.h"
#include "ui/widgets/label.h"

#include <QCompleter>
#include <QFormLayout>
#include <QLabel>
#include <QStringListModel>

namespace ui::alerts {

using namespace models::alerts;
using models::problems::Problem;
using models::problems::Subject;

RuleEditor::RuleEditor(const Monitor& monitor, changes::ChangeFlow& flow, const std::optional<Rule>& existing,
                       QWidget* near)
    : Dialog(existing ? tr("Edit alert rule") : tr("Add alert rule"),
             tr("Samsa notifies you when the problem has lasted long enough, and again when it ends."), near)
    , m_takenIds(existing ? QStringList() : monitor.rules().keys())
    , m_names(new QStringListModel(this))
    , m_form(widgets::formLayout())
    , m_kind(new QComboBox(this))
    , m_pattern(new QLineEdit(this))
    , m_limit(new QLineEdit(this))
    , m_duration(new QLineEdit(this))
    , m_note(new widgets::PlainLabel({}, this, theme::Face::Small, theme::Ink::Secondary)) {
    const auto& session = monitor.clusterSession();
    for (const auto& spec : models::problems::allKinds()) {
        const bool isOffered =
            !m_takenIds.contains(nameOf(spec.kind)) && (session.config().local || !spec.isOfLocalClusters);
        if (existing ? spec.kind == existing->kind : isOffered)
            m_kind->addItem(spec.title.text(), static_cast<int>(spec.kind));
    }
    if (const auto& snapshot = session.groups())
        for (const auto& group : snapshot->groups)
            m_groupNames.append(group.id);
    if (const auto& snapshot = session.topics())
        for (const auto& topic : snapshot->topics)
            if (!topic.internal)
                m_topicNames.append(topic.name);
    m_kind->setEnabled(!existing);
    m_pattern->setEnabled(!existing);
    makeFields();
    makeChoices(flow, existing);
    fill(existing.value_or(chosen()));
    connect(m_kind, &QComboBox::currentIndexChanged, this, [this] { fill(chosen()); });
    for (const auto* field : {m_pattern, m_limit, m_duration})
        connect(field, &QLineEdit::textChanged, this, &RuleEditor::check);
}

void RuleEditor::makeFields() {
    auto* completer = new QCompleter(m_names, this);
    completer->setFilterMode(Qt::MatchContains);
    m_pattern->setCompleter(completer);
    for (auto* field : {m_pattern, m_limit, m_duration})
        widgets::setMono(field);
    const auto addRow = [this](const QString& label, QWidget* field) {
        field->setAccessibleName(label);
        m_form->addRow(label, field);
    };
    addRow(tr("Problem"), m_kind);
    addRow(tr("Group"), m_pattern);
    addRow(tr("Limit"), m_limit);
    addRow(tr("For at least"), m_duration);
    body()->addLayout(m_form);
    m_note->setWordWrap(true);
    body()->addWidget(m_note);
}

void RuleEditor::makeChoices(changes::ChangeFlow& flow, const std::optional<Rule>& existing) {
    connect(&flow, &QObject::destroyed, this, &Dialog::dismiss);
    addChoice(tr("Cancel"), theme::ButtonKind::Quiet, [this] { dismiss(); });
    if (existing)
        addChoice(tr("Remove"), theme::ButtonKind::Normal, [this, &flow, rule = *existing] {
            flow.start(AlterRules{.remove = {rule}}, false);
            dismiss();
        });
    m_save = addChoice(tr("Save rule"), theme::ButtonKind::Primary, [this, &flow] {
        if (const auto rule = wanted()) {
            flow.start(AlterRules{.set = {*rule}}, false);
            dismiss();
        }
    });
}

Rule RuleEditor::chosen() const {
    return defaultRule(static_cast<Problem::Kind>(m_kind->currentData().toInt()));
}

void RuleEditor::fill(const Rule& rule) {
    const bool isOfGroups = rule.spec().subject == Subject::Group;
    m_names->setStringList(isOfGroups ? m_groupNames : m_topicNames);
    m_pattern->setAccessibleName(isOfGroups ? tr("Group") : tr("Topic"));
    qobject_cast<QLabel*>(m_form->labelForField(m_pattern))->setText(m_pattern->accessibleName());
    m_form->setRowVisible(m_pattern, rule.spec().takesPattern());
    m_form->setRowVisible(m_limit, rule.spec().hasLimit());
    m_pattern->setText(rule.pattern);
    m_limit->setText(models::localDuration(typedLimit(rule)));
    m_duration->setText(models::localDuration(typedDuration(rule.forMs)));
    check();
}

models::Result<Rule> RuleEditor::wanted() const {
    auto rule = TRY(withLimit(chosen(), m_limit->text()));
    rule.forMs = TRY(models::parseDuration(m_duration->text()));
    if (!rule.spec().takesPattern())
        return rule;
    rule.pattern = m_pattern->isEnabled() ? m_pattern->text().trimmed() : m_pattern->text();
    if (rule.pattern.isEmpty())
        return models::fail(models::ErrorCode::Invalid, {}, tr("Enter a name, in which * matches any text."));
    return rule;
}

QString RuleEditor::noteFor(const Rule& rule) const {
    QStringList sentences;
    if (const QString limit = limitText(rule); !limit.isEmpty())
        sentences.append(tr("The alert fires with %1.").arg(limit));
    if (rule.spec().takesPattern()) {
        const QStringList names = m_names->stringList();
        const auto matching = std::ranges::count_if(
            names, [&rule](const QString& name) { return models::matchesGlob(rule.pattern, name, true); });
        const QString text = rule.spec().subject == Subject::Group
                                 ? tr("In a name, * matches any text. This matches %1 of %2 groups now.")
                                 : tr("In a name, * matches any text. This matches %1 of %2 topics now.");
        sentences.append(text.arg(models::format::count(matching), models::format::count(names.size())));
    }
    if (const QString delay = delayText(rule); !delay.isEmpty())
        sentences.append(delay);
    return sentences.join(u' ');
}

void RuleEditor::check() {
    const auto rule = wanted();
    m_save->setEnabled(rule.has_value());
    m_save->setText(rule && m_takenIds.contains(rule->id()) ? tr("Replace rule") : tr("Save rule"));
    m_note->setText(rule ? noteFor(*rule) : rule.error().why);
    m_note->setInk(rule ? theme::Ink::Secondary : theme::Ink::Bad);
    const auto mark = [](QWidget* field, bool valid) {
        widgets::setFieldState(field, valid ? widgets::FieldState::Neutral : widgets::FieldState::Invalid);
    };
    mark(m_limit, withLimit(chosen(), m_limit->text()).has_value());
    mark(m_duration, models::parseDuration(m_duration->text()).has_value());
}

} // namespace ui::alerts
