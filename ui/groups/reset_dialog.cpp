#include "ui/groups/reset_dialog.h"

#include "models/base/format.h"
#include "models/base/moment.h"
#include "models/groups/reset_offsets.h"
#include "models/session/cluster_session.h"
#include "models/topics/typed_number.h"
#include "ui/changes/change_flow.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"
#include "ui/widgets/many.h"

#include <QComboBox>
#include <QCompleter>
#include <QDateTime>
#include <QFormLayout>
#include <QLineEdit>
#include <QMap>
#include <QVBoxLayout>

namespace ui::groups {

using models::client::TopicPartition;
using models::groups::ResetOffsets;
using To = ResetOffsets::To;
namespace format = models::format;

namespace {

constexpr int kTopicsMax = 500; ///< in the list; the others are found by their names

} // namespace

ResetDialog::ResetDialog(models::session::ClusterSession* session, const QString& group,
                         const QList<TopicPartition>& chosen, changes::ChangeFlow* flow, QWidget* near)
    : Dialog(tr("Reset offsets"), tr("Choose where %1 continues reading. No messages are changed.").arg(group), near)
    , m_session(session)
    , m_group(group)
    , m_chosen(chosen) {
    auto* form = widgets::formLayout();
    m_scope = new QComboBox(this);
    m_scope->setAccessibleName(tr("Which partitions"));
    m_scope->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_scope->setMinimumContentsLength(24);
    form->addRow(tr("Scope"), m_scope);
    m_topic = new QLineEdit(this);
    m_topic->setAccessibleName(tr("Topic"));
    m_topic->setPlaceholderText(tr("Part of its name"));
    widgets::setMono(m_topic);
    m_topicLabel = new widgets::PlainLabel(tr("Topic"), this);
    form->addRow(m_topicLabel, m_topic);
    m_to = new QComboBox(this);
    m_to->setAccessibleName(tr("Reset to"));
    m_to->addItem(tr("the beginning (read everything again)"), static_cast<int>(To::Earliest));
    m_to->addItem(tr("the end (skip unread messages)"), static_cast<int>(To::Latest));
    m_to->addItem(tr("a point in time"), static_cast<int>(To::Time));
    m_to->addItem(tr("an offset, the same for each partition"), static_cast<int>(To::Offset));
    m_to->addItem(tr("a number of messages back or ahead"), static_cast<int>(To::Shift));
    form->addRow(tr("To"), m_to);
    m_value = new QLineEdit(this);
    widgets::setMono(m_value);
    m_valueLabel = new widgets::PlainLabel({}, this);
    form->addRow(m_valueLabel, m_value);
    body()->addLayout(form);
    m_validationLabel = new widgets::PlainLabel({}, this, theme::Face::Small, theme::Ink::Secondary);
    m_validationLabel->setWordWrap(true);
    m_members = new widgets::PlainLabel({}, this, theme::Face::Text, theme::Ink::Warn);
    m_members->setWordWrap(true);
    body()->addWidget(m_validationLabel);
    body()->addWidget(m_members);
    addChoice(tr("Cancel"), theme::ButtonKind::Quiet, [this] { dismiss(); });
    m_plan = addChoice(tr("Show the plan"), theme::ButtonKind::Primary, [this, flow] {
        if (const auto change = wanted())
            flow->startFrom(this, *change);
    });
    fillScopes(session->groups() ? session->groups()->find(group) : nullptr);
    connect(m_to, &QComboBox::currentIndexChanged, this, [this] {
        m_value->clear();
        check();
    });
    connect(m_scope, &QComboBox::currentIndexChanged, this, [this] { check(); });
    connect(m_topic, &QLineEdit::textChanged, this, [this] { check(); });
    connect(m_value, &QLineEdit::textChanged, this, [this] { check(); });
    connect(session, &models::session::ClusterSession::groupsChanged, this, [this] { check(); });
    check();
}

void ResetDialog::fillScopes(const models::session::Group* group) {
    QMap<QString, int> topics;
    if (group != nullptr)
        for (const auto& partition : group->partitions)
            ++topics[partition.partition.topic];
    const int all = group == nullptr ? 0 : static_cast<int>(group->partitions.size());
    if (!m_chosen.isEmpty()) {
        QStringList names;
        for (const auto& one : m_chosen.first(std::min<qsizetype>(3, m_chosen.size())))
            names.append(QStringLiteral("%1-%2").arg(one.topic).arg(one.partition));
        if (m_chosen.size() > names.size())
            names.append(QStringLiteral("…"));
        m_scope->addItem(tr("%n selected partition(s): %1", nullptr, static_cast<int>(m_chosen.size()))
                             .arg(names.join(QStringLiteral(", "))),
                         QVariant::fromValue(QStringList{{}, QStringLiteral("chosen")}));
    }
    if (all > 0)
        m_scope->addItem(tr("all topics in which the group has offsets"), QVariant::fromValue(QStringList{{}, {}}));
    QStringList names = topics.size() > 1 ? topics.keys() : QStringList();
    if (m_session->topics()) // any topic may get some: the group is new, or its offsets there were deleted
        for (const auto& topic : m_session->topics()->topics)
            if (!topic.internal && !topics.contains(topic.name))
                names.append(topic.name);
    for (const auto& name : names.mid(0, kTopicsMax)) {
        const bool more = all > 0 && !topics.contains(name);
        const QString text = more ? tr("the topic %1 (no offsets yet)") : tr("the topic %1");
        m_scope->addItem(text.arg(name), QVariant::fromValue(QStringList{name, {}}));
    }
    if (names.size() > kTopicsMax) {
        m_scope->addItem(tr("another topic, by name"), QVariant::fromValue(QStringList{{}, QStringLiteral("named")}));
        m_topics = names;
        auto* completer = new QCompleter(names, m_topic);
        completer->setCaseSensitivity(Qt::CaseInsensitive);
        completer->setFilterMode(Qt::MatchContains);
        completer->setMaxVisibleItems(10);
        m_topic->setCompleter(completer);
    }
    if (m_chosen.size() > 1)
        m_scope->setCurrentIndex(0);
    else if (m_scope->count() > 1 && !m_chosen.isEmpty())
        m_scope->setCurrentIndex(1); // one row is always current: that is no choice yet
}

bool ResetDialog::wantsNamed() const {
    return m_scope->currentData().toStringList().value(1) == QLatin1String("named");
}

models::Result<ResetOffsets> ResetDialog::wanted() const {
    ResetOffsets change;
    change.group = m_group;
    change.to = static_cast<To>(m_to->currentData().toInt());
    const auto scope = m_scope->currentData().toStringList();
    change.topic = scope.value(0);
    if (scope.value(1) == QLatin1String("chosen"))
        change.partitions = m_chosen;
    if (wantsNamed()) { // never empty: that would be all topics
        change.topic = m_topic->text().trimmed();
        if (!m_topics.contains(change.topic))
            return models::fail(models::ErrorCode::Invalid, change.topic, tr("Enter the name of a topic."));
    }
    const QString text = m_value->text().trimmed();
    const bool isNegative = text.startsWith(u'-');
    const auto digits = models::topics::typedNumber(text.mid(isNegative || text.startsWith(u'+') ? 1 : 0), QLocale());
    const auto amount = digits ? digits->times(isNegative ? -1 : 1) : std::nullopt;
    switch (change.to) {
    case To::Time: {
        const auto moment = TRY(models::parseMoment(text, QDateTime::currentMSecsSinceEpoch()));
        change.value = moment;
        break;
    }
    case To::Offset:
        change.value = amount.value_or(-1);
        if (change.value < 0)
            return models::fail(models::ErrorCode::Invalid, text, tr("Enter an offset, 0 or more."));
        break;
    case To::Shift:
        change.value = amount.value_or(0);
        if (change.value == 0)
            return models::fail(
                models::ErrorCode::Invalid, text,
                tr("Enter a number: -100 rereads the last 100 messages of each partition, 100 skips 100."));
        break;
    default: break;
    }
    return change;
}

void ResetDialog::check() {
    const auto to = static_cast<To>(m_to->currentData().toInt());
    const bool valued = to == To::Time || to == To::Offset || to == To::Shift;
    m_value->setVisible(valued);
    m_valueLabel->setVisible(valued);
    m_valueLabel->setText(to == To::Time ? tr("Time") : to == To::Offset ? tr("Offset") : tr("Messages"));
    m_value->setAccessibleName(m_valueLabel->text());
    m_value->setPlaceholderText(to == To::Time ? tr("2026-11-26 14:00, 14:00 or 2 h ago") : to == To::Offset ? QStringLiteral("120345") : QStringLiteral("-100"));
    m_topic->setVisible(wantsNamed());
    m_topicLabel->setVisible(wantsNamed());
    const auto change = wanted();
    const bool typed =
        !m_value->text().trimmed().isEmpty() && (!wantsNamed() || m_topics.contains(m_topic->text().trimmed()));
    widgets::setFieldState(m_value, change || !typed ? widgets::FieldState::Neutral : widgets::FieldState::Invalid);
    QString judged;
    if (!change)
        judged = change.error().why;
    else if (to == To::Time)
        judged = tr("From %1 on, %2.").arg(format::dateTime(change->value).chopped(4), format::age(QDateTime::currentMSecsSinceEpoch() - change->value));
    else if (to == To::Shift)
        judged = change->value < 0 ? tr("%1 message(s) back in each partition.", nullptr, widgets::many(-change->value))
                                         .arg(format::count(-change->value))
                                   : tr("%1 message(s) ahead in each partition.", nullptr, widgets::many(change->value))
                                         .arg(format::count(change->value));
    else if (to == To::Offset)
        judged = tr("Partitions without that offset are set to their end.");
    m_validationLabel->setText(judged);
    m_validationLabel->setVisible(!judged.isEmpty());

    // The cluster would refuse: said here, and the form waits until they have gone.
    const auto* group = m_session->groups() ? m_session->groups()->find(m_group) : nullptr;
    const int members = group == nullptr ? 0 : static_cast<int>(group->members.size());
    QStringList names;
    for (int i = 0; i < std::min(members, 3); ++i)
        names.append(tr("%1 on %2").arg(group->members[i].clientId, QString(group->members[i].host).remove(u'/')));
    if (members > 3)
        names.append(tr("and %n more", nullptr, members - 3));
    m_members->setVisible(members > 0);
    if (members > 0)
        m_members->setText(tr("This group has %n active member(s): %1. Stop them first: Kafka accepts new offsets only "
                              "for an inactive group.",
                              nullptr, members)
                               .arg(names.join(QStringLiteral(", "))));
    m_plan->setEnabled(change.has_value() && members == 0 && m_scope->count() > 0);
}

} // namespace ui::groups
