#include "ui/alerts/rule_editor.h"

#include "models/alerts/alert_changes.h"
#include "models/base/moment.h"
#include "models/base/names.h"
#include "models/base/typed_words.h"
#include "models/session/cluster_session.h"
#include "ui/widgets/label.h"

#include <QFormLayout>

namespace ui::alerts {

using namespace models::alerts;

namespace {

QString explanationOf(Kind kind) {
    switch (kind) {
    case Kind::Unreachable:
        return RuleEditor::tr("Fires when no broker responds, or when the login fails.");
    case Kind::BrokersDown:
        return RuleEditor::tr("Fires when more than this many brokers are down or do not answer.");
    case Kind::Quorum:
        return RuleEditor::tr("Fires when the controllers have no leader, so that the cluster cannot recover from a "
                              "failure or accept changes.");
    case Kind::UnderMinIsr:
        return RuleEditor::tr("Fires when more than this many partitions have fewer in-sync replicas than "
                              "min.insync.replicas. They refuse writes with acks=all.");
    case Kind::Stalled:
        return RuleEditor::tr(
            "Fires when a group's consumers run or keep restarting, but get no further in a partition "
            "with unread messages.");
    case Kind::Stopped:
        return RuleEditor::tr("Fires when a group has unread messages in a partition that no member reads.");
    case Kind::Expired:
        return RuleEditor::tr("Fires when retention deletes messages that a group has not read.");
    case Kind::Silent:
        return RuleEditor::tr("Fires when a topic that was steadily busy gets no messages for much longer than usual.");
    case Kind::Offline:
        return RuleEditor::tr("Fires when more than this many partitions have no leader.");
    case Kind::UnderReplicated:
        return RuleEditor::tr("Fires when more than this many partitions have a replica that is not in sync. Replicas "
                              "that a reassignment is adding do not count.");
    case Kind::Disk:
        return RuleEditor::tr("Fires when the disk of any log directory is fuller than this percentage.");
    case Kind::Certificate:
        return RuleEditor::tr(
            "Fires when a broker's certificate, or your client certificate, has fewer than this many days left.");
    case Kind::FailedTasks:
        return RuleEditor::tr("Fires when more than this many tasks have failed in the connection's Connect clusters.");
    case Kind::Backup:
        return RuleEditor::tr(
            "Fires when a place that this computer backs up to has had no backup for this many hours.");
    case Kind::Lag:
        break;
    }
    return RuleEditor::tr(
        "Fires when a group has more than this many unread messages. With a duration such as 5 min, it fires when the "
        "first unread message is older than that.");
}

/// In the order of RuleEditor::Scope.
QStringList scopeTextsOf(Kind kind) {
    if (watchesTopics(kind))
        return {RuleEditor::tr("one topic"), RuleEditor::tr("all topics"),
                RuleEditor::tr("topics that match a pattern")};
    return {RuleEditor::tr("one group"), RuleEditor::tr("all groups"), RuleEditor::tr("groups that match a pattern")};
}

} // namespace

RuleEditor::RuleEditor(const Monitor& monitor, changes::ChangeFlow& flow, const std::optional<Rule>& existing,
                       QWidget* near)
    : Dialog(existing ? tr("Edit alert rule") : tr("Add alert rule"),
             tr("Samsa notifies you when the alert fires, and again when it resolves."), near)
    , m_takenIds(existing ? QStringList() : monitor.rules().keys())
    , m_form(widgets::formLayout())
    , m_kind(new QComboBox(this))
    , m_scope(new QComboBox(this))
    , m_group(new widgets::ChoiceBox(this))
    , m_topic(new widgets::ChoiceBox(this))
    , m_pattern(new QLineEdit(this))
    , m_threshold(new QLineEdit(this))
    , m_duration(new QLineEdit(this))
    , m_note(new widgets::PlainLabel({}, this, theme::Face::Small, theme::Ink::Secondary)) {
    for (const auto each : kKinds)
        if (existing ? each == existing->kind : !m_takenIds.contains(nameOf(each)))
            m_kind->addItem(titleOf(each), static_cast<int>(each));
    if (const auto& snapshot = monitor.clusterSession().groups())
        for (const auto& group : snapshot->groups)
            m_groupNames.append(group.id);
    if (const auto& snapshot = monitor.clusterSession().topics())
        for (const auto& topic : snapshot->topics)
            if (!topic.internal)
                m_topicNames.append(topic.name);
    m_scope->addItems(scopeTextsOf(kind()));
    m_scope->setCurrentIndex(!existing || existing->pattern == u"*" ? AllNames
                             : existing->isPattern()                ? MatchingNames
                                                                    : OneName);
    m_pattern->setText(existing ? existing->pattern : QString());
    m_pattern->setPlaceholderText(QStringLiteral("billing-*"));
    m_group->setChoices(existing ? QStringList{existing->group} : m_groupNames);
    m_group->setCurrentIndex(0);
    m_topic->setChoices(existing ? QStringList{existing->topic} : m_topicNames);
    m_topic->setCurrentIndex(0);
    m_kind->setEnabled(!existing);
    m_scope->setEnabled(!existing);
    m_group->setEnabled(!existing);
    m_topic->setEnabled(!existing);
    m_pattern->setEnabled(!existing);
    widgets::setMono(m_pattern);
    widgets::setMono(m_threshold);
    widgets::setMono(m_duration);
    const auto addRow = [this](const QString& label, QWidget* field) {
        field->setAccessibleName(label);
        m_form->addRow(label, field);
    };
    addRow(tr("Alert"), m_kind);
    addRow(tr("Applies to"), m_scope);
    addRow(tr("Group"), m_group);
    addRow(tr("Topic"), m_topic);
    addRow(tr("Pattern"), m_pattern);
    addRow(tr("Limit"), m_threshold);
    addRow(tr("For at least"), m_duration);
    body()->addLayout(m_form);
    m_note->setWordWrap(true);
    body()->addWidget(m_note);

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
    fill(existing.value_or(defaultRule(kind())));
    connect(m_kind, &QComboBox::currentIndexChanged, this, [this] { fill(defaultRule(kind())); });
    connect(m_scope, &QComboBox::currentIndexChanged, this, &RuleEditor::check);
    connect(m_pattern, &QLineEdit::textChanged, this, &RuleEditor::check);
    connect(m_group, &QComboBox::currentIndexChanged, this, &RuleEditor::check);
    connect(m_topic, &QComboBox::currentIndexChanged, this, &RuleEditor::check);
    connect(m_threshold, &QLineEdit::textChanged, this, &RuleEditor::check);
    connect(m_duration, &QLineEdit::textChanged, this, &RuleEditor::check);
}

Kind RuleEditor::kind() const {
    return static_cast<Kind>(m_kind->currentData().toInt());
}

const QStringList& RuleEditor::names() const {
    return watchesTopics(kind()) ? m_topicNames : m_groupNames;
}

void RuleEditor::fill(const Rule& rule) {
    const QStringList scopeTexts = scopeTextsOf(rule.kind);
    for (int scope = 0; scope < scopeTexts.size(); ++scope)
        m_scope->setItemText(scope, scopeTexts[scope]);
    m_form->setRowVisible(m_scope, hasSubject(rule.kind));
    m_form->setRowVisible(m_threshold, hasLimit(rule.kind));
    m_threshold->setText(models::localDuration(typedThreshold(rule)));
    m_duration->setText(models::localDuration(typedDuration(rule.forMs)));
    check();
}

models::Result<Rule> RuleEditor::wanted() const {
    auto rule = TRY(withThreshold(defaultRule(kind()), m_threshold->text()));
    rule.forMs = TRY(models::parseDuration(m_duration->text()));
    if (!hasSubject(rule.kind))
        return rule;
    if (m_scope->currentIndex() != OneName) {
        rule.pattern = m_scope->currentIndex() == AllNames ? QStringLiteral("*") : m_pattern->text().trimmed();
        if (rule.pattern.isEmpty())
            return models::fail(models::ErrorCode::Invalid, {}, tr("Enter a pattern. * matches any text."));
        return rule;
    }
    const bool ofTopics = watchesTopics(rule.kind);
    const QString subject = (ofTopics ? m_topic : m_group)->currentText();
    if (subject.isEmpty())
        return models::fail(models::ErrorCode::NotFound, {},
                            ofTopics ? tr("Samsa has not seen any topic on this cluster.")
                                     : tr("Samsa has not seen any consumer group on this cluster."));
    return rule.withSubject(subject);
}

QString RuleEditor::noteFor(const Rule& rule) const {
    if (!rule.isPattern())
        return explanationOf(rule.kind);
    QStringList matching = names();
    matching.removeIf([&rule](const QString& name) { return !models::matchesGlob(rule.pattern, name, true); });
    const QString count =
        watchesTopics(rule.kind)
            ? tr("Each topic has its own alert, and new topics are included. Topics that match now: %1 of %2.")
            : tr("Each group has its own alert, and new groups are included. Groups that match now: %1 of %2.");
    return explanationOf(rule.kind) + u' ' + count.arg(matching.size()).arg(names().size());
}

void RuleEditor::check() {
    m_form->setRowVisible(m_group, watchesGroups(kind()) && m_scope->currentIndex() == OneName);
    m_form->setRowVisible(m_topic, watchesTopics(kind()) && m_scope->currentIndex() == OneName);
    m_form->setRowVisible(m_pattern, hasSubject(kind()) && m_scope->currentIndex() == MatchingNames);
    const auto rule = wanted();
    m_save->setEnabled(rule.has_value());
    m_save->setText(rule && m_takenIds.contains(rule->id()) ? tr("Replace rule") : tr("Save rule"));
    m_note->setText(rule ? noteFor(*rule) : rule.error().why);
    m_note->setInk(rule ? theme::Ink::Secondary : theme::Ink::Bad);
    const auto mark = [](QWidget* field, bool valid) {
        widgets::setFieldState(field, valid ? widgets::FieldState::Neutral : widgets::FieldState::Invalid);
    };
    mark(m_threshold, withThreshold(defaultRule(kind()), m_threshold->text()).has_value());
    mark(m_duration, models::parseDuration(m_duration->text()).has_value());
}

} // namespace ui::alerts
