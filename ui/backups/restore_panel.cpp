#include "ui/backups/restore_panel.h"

#include "models/base/format.h"
#include "models/base/moment.h"
#include "models/changes/cluster_reads.h"
#include "ui/changes/choosers.h"
#include "ui/theme/icons.h"
#include "ui/widgets/button.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"
#include "ui/widgets/many.h"

#include <QCheckBox>
#include <QScrollArea>

namespace ui::backups {

using namespace Qt::StringLiterals;
using models::backup::ListedTopic;
using theme::Face;
using theme::Ink;

namespace {

widgets::PlainLabel* addPanelText(QVBoxLayout* column, const QString& text, Face face, Ink ink = Ink::Secondary) {
    auto* label = new widgets::PlainLabel(text, column->parentWidget(), face, ink);
    label->setWordWrap(true);
    column->addWidget(label);
    return label;
}

} // namespace

RestorePanel::RestorePanel(const Actions& actions, QWidget* parent)
    : Card(parent)
    , m_link(widgets::localAction(this, {}, [this] { m_follow(); })) {
    setAccessibleName(tr("Restore"));
    setFixedWidth(theme::scaled(this, 312));
    body()->setContentsMargins(1, 4, 1, 8);
    auto* scroll = widgets::pageScroll(this);
    scroll->viewport()->setAutoFillBackground(false);
    scroll->widget()->setAutoFillBackground(false);
    body()->addWidget(scroll, 1);
    auto* fields = scroll->widget();
    auto* column = new QVBoxLayout(fields);
    column->setContentsMargins(15, 8, 15, 0);
    column->setSpacing(3);
    m_title = addPanelText(column, {}, Face::Title, Ink::Primary);
    m_summary = addPanelText(column, {}, Face::Text);
    m_effect = addPanelText(column, {}, Face::Text);
    auto* link = new widgets::Button(m_link, theme::ButtonKind::Normal, fields);
    column->addWidget(link, 0, Qt::AlignLeading);
    connect(m_link, &QAction::visibleChanged, link, [this, link] { link->setVisible(m_link->isVisible()); });

    const auto addHeading = [column](const QString& text) {
        column->addSpacing(10);
        addPanelText(column, text, Face::SmallStrong);
        return text;
    };
    m_into = new QComboBox(fields);
    m_into->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_into->setAccessibleName(addHeading(tr("Into")));
    m_into->setPlaceholderText(tr("Choose a connected cluster"));
    column->addWidget(m_into);
    connect(m_into, &QComboBox::activated, this, &RestorePanel::targetChanged);

    m_until = new QLineEdit(fields);
    m_until->setAccessibleName(addHeading(tr("Messages up to")));
    m_until->setPlaceholderText(tr("all of them"));
    auto* time = new QHBoxLayout;
    time->setSpacing(theme::kGap);
    time->addWidget(m_until, 1);
    time->addWidget(changes::makeChooser({.name = {}, .chooser = models::operations::Parameter::Chooser::Time}, m_until,
                                         nullptr, {}));
    column->addLayout(time);
    connect(m_until, &QLineEdit::textChanged, this, &RestorePanel::edited);

    addHeading(tr("With them"));
    m_schemas = addOption(tr("Schemas"), column);
    m_acls = addOption(tr("ACLs"), column);
    m_groups = addOption(tr("Offsets of groups"), column);
    column->addWidget((new widgets::Button(actions.more, theme::ButtonKind::Quiet, fields))->small(), 0,
                      Qt::AlignLeading);
    column->addStretch(1);

    body()->addWidget(widgets::hairline(this));
    auto* foot = new QHBoxLayout;
    foot->setContentsMargins(7, 0, 7, 0);
    foot->setSpacing(0);
    auto* open = new widgets::Button(actions.openAsCluster, theme::ButtonKind::Quiet, this);
    auto* review = new widgets::Button(actions.review, theme::ButtonKind::Primary, this);
    // Longer languages need a line for each button.
    if (open->sizeHint().width() + review->sizeHint().width() + 16 > width())
        foot->setDirection(QBoxLayout::TopToBottom);
    foot->addWidget(open);
    foot->addStretch(0);
    foot->addWidget(review);
    body()->addLayout(foot);
    setTicked({}, {});
}

RestorePanel::Option RestorePanel::addOption(const QString& text, QVBoxLayout* column) {
    auto* box = new QCheckBox(text, column->parentWidget());
    column->addWidget(box);
    auto* note = addPanelText(column, {}, Face::Small);
    note->setContentsMargins(24, 0, 0, 5);
    connect(box, &QCheckBox::clicked, this, [this, box](bool isChecked) { m_choices.insert(box, isChecked); });
    return {box, note};
}

void RestorePanel::updateOption(const Option& option, bool applies, bool suits, const QString& note) {
    option.box->setEnabled(applies);
    option.box->setChecked(applies && m_choices.value(option.box, suits));
    option.box->setAccessibleDescription(note);
    option.box->setToolTip(note);
    option.note->setText(note);
    option.note->setVisible(!applies || !suits);
}

void RestorePanel::setClusters(const QList<std::pair<QString, QString>>& clusters) {
    QList<std::pair<QString, QString>> shown;
    for (int i = 0; i < m_into->count(); ++i)
        shown.emplaceBack(m_into->itemData(i).toString(), m_into->itemText(i));
    if (shown == clusters)
        return;
    const QString before = targetKey();
    const bool isFirst = m_into->count() == 0;
    m_into->clear();
    for (const auto& [key, name] : clusters)
        m_into->addItem(theme::clusterIcon(key), name, key);
    // If the chosen cluster has lost its connection, no other one takes its place.
    m_into->setCurrentIndex(isFirst ? 0 : m_into->findData(before));
    if (targetKey() != before)
        emit targetChanged();
}

QString RestorePanel::targetKey() const {
    return m_into->currentData().toString();
}

void RestorePanel::setTicked(const QList<TickedTopic>& topics, const QString& problem) {
    m_topics = topics;
    const QString until = m_until->text().trimmed();
    const auto moment = until.isEmpty() ? models::Result<qint64>(0) : models::parseMoment(until);
    widgets::setFieldState(m_until, moment ? widgets::FieldState::Neutral : widgets::FieldState::Invalid);
    m_problem = moment ? problem : tr("Enter a time such as \u201cyesterday 14:00\u201d, or leave the field empty.");

    const auto any = [&topics](bool ListedTopic::* field) {
        return std::ranges::any_of(topics, [field](const TickedTopic& each) { return each.saved.*field; });
    };
    const auto offer = [&](const Option& option, bool ListedTopic::* field, bool suits, const QString& note) {
        const bool applies = topics.isEmpty() || any(field);
        updateOption(option, applies, suits, applies ? note : tr("None were saved with these topics."));
    };
    const bool renamesAll = !topics.isEmpty() && std::ranges::none_of(topics, [](const TickedTopic& each) {
        return each.saved.hasGroups && each.target == each.saved.name;
    });
    offer(m_schemas, &ListedTopic::hasSchemas, true, tr("Missing ones are registered."));
    offer(m_acls, &ListedTopic::hasAcls, true, tr("Missing ones are added for new topics."));
    offer(m_groups, &ListedTopic::hasGroups, !renamesAll,
          renamesAll ? tr("The new topics would count towards their lag.")
                     : tr("Stopped groups continue where they were."));
    if (!topics.isEmpty())
        m_follow = {};
    if (!m_follow)
        updateSummary();
}

void RestorePanel::updateSummary() {
    qint64 messages = 0, bytes = 0;
    bool isExact = m_until->text().trimmed().isEmpty();
    QStringList existing;
    for (const auto& topic : std::as_const(m_topics)) {
        messages += topic.saved.messages;
        bytes += topic.saved.bytes;
        isExact = isExact && topic.saved.isExact && !topic.targetExists;
        if (topic.targetExists)
            existing.append(topic.target);
    }
    const int many = widgets::many(messages);
    m_link->setVisible(false);
    m_title->setText(m_topics.isEmpty() ? tr("Restore")
                                        : tr("Restore %Ln topic(s)", nullptr, widgets::many(m_topics.size())));
    m_summary->setText(m_topics.isEmpty() ? tr("Tick the topics to restore.")
                                          : (isExact ? tr("%1 message(s), %2.", nullptr, many)
                                                     : tr("Up to %1 message(s), %2.", nullptr, many))
                                                .arg(models::format::count(messages), models::format::bytes(bytes)));
    m_effect->setText(!m_problem.isEmpty() ? m_problem
                      : m_topics.isEmpty() ? QString()
                      : existing.isEmpty()
                          ? tr("No existing topic is changed.")
                          : tr("Messages are added to the end of %1.").arg(models::changes::someOf(existing)));
    m_effect->setInk(!m_problem.isEmpty() ? Ink::Bad : existing.isEmpty() ? Ink::Secondary : Ink::Warn);
    m_effect->show();
}

void RestorePanel::showRestored(const QString& text, const QString& leftOut, const QString& linkText,
                                const std::function<void()>& follow) {
    m_follow = follow;
    m_title->setText(leftOut.isEmpty() ? tr("Restored") : tr("Restored in part"));
    m_summary->setText(text);
    m_effect->setText(leftOut);
    m_effect->setInk(Ink::Warn);
    m_effect->setVisible(!leftOut.isEmpty());
    m_link->setText(linkText);
    m_link->setVisible(true);
}

models::backup::RestoreBackup RestorePanel::change() const {
    models::backup::RestoreBackup change{{}};
    for (const auto& topic : m_topics) {
        change.choice.topics.append(topic.saved.name);
        if (topic.target != topic.saved.name)
            change.renames.insert(topic.saved.name, topic.target);
        change.appends = change.appends || topic.targetExists;
    }
    if (const auto until = models::parseMoment(m_until->text()); until && !m_until->text().trimmed().isEmpty())
        change.choice.untilMs = *until;
    for (const auto& [option, word] :
         {std::pair(m_groups, u"groups"_s), std::pair(m_acls, u"acls"_s), std::pair(m_schemas, u"schemas"_s)})
        if (option.box->isEnabled() && !option.box->isChecked())
            change.skipped.append(word);
    return change;
}

} // namespace ui::backups
