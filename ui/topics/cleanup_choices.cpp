#include "ui/topics/cleanup_choices.h"

#include "models/topics/setting_conflicts.h"
#include "models/topics/setting_guide.h"
#include "models/topics/setting_table_model.h"
#include "ui/shell/pieces.h"
#include "ui/widgets/card.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"
#include "ui/widgets/pill.h"

#include <QButtonGroup>
#include <QGridLayout>
#include <QMouseEvent>
#include <QPainter>
#include <QRadioButton>

namespace ui::topics {

using namespace Qt::StringLiterals;
using models::topics::CleanupSettings;
using models::topics::settingShown;
using models::topics::settingValueWithUnit;

namespace {

constexpr qint64 kOneHourMs = 3'600'000, kOneDayMs = 24 * kOneHourMs;

struct CleanupField {
    QString label;
    QList<qint64> suggestions;
};

CleanupField cleanupField(const QString& setting) {
    const QHash<QString, CleanupField> fields{
        {u"retention.ms"_s,
         {CleanupChoices::tr("Delete after"), {kOneHourMs, kOneDayMs, 7 * kOneDayMs, 30 * kOneDayMs, -1}}},
        {u"retention.bytes"_s,
         {CleanupChoices::tr("Or when a partition exceeds"), {1LL << 30, 10LL << 30, 100LL << 30, -1}}},
        {u"min.compaction.lag.ms"_s,
         {CleanupChoices::tr("Keep old values at least"), {0, 60'000, kOneHourMs, kOneDayMs}}},
        {u"max.compaction.lag.ms"_s,
         {CleanupChoices::tr("Compact within"),
          {60'000, kOneHourMs, kOneDayMs, 7 * kOneDayMs, models::topics::kNeverMs}}},
        {u"delete.retention.ms"_s,
         {CleanupChoices::tr("Keep tombstones for"), {kOneHourMs, kOneDayMs, 7 * kOneDayMs}}}};
    return fields.value(setting);
}

/// Kafka takes the two words in any order. A topic may also have neither.
QString policyIn(const QHash<QString, QString>& values) {
    const auto settings = CleanupSettings::of(values);
    return settings.compact     ? (settings.deleteOld ? u"compact,delete"_s : u"compact"_s)
           : settings.deleteOld ? u"delete"_s
                                : QString();
}

} // namespace

CleanupChoices::CleanupChoices(models::topics::SettingTableModel* settings, bool setsDeadline, QWidget* parent)
    : QWidget(parent)
    , m_settings(settings)
    , m_setsDeadline(setsDeadline) {
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(0);
    addChoice(u"delete"_s, tr("Delete old messages"), tr("by age or by size"),
              {u"retention.ms"_s, u"retention.bytes"_s});
    addChoice(u"compact"_s, tr("Keep the latest for each key"), tr("also called compaction"),
              {u"min.compaction.lag.ms"_s, u"max.compaction.lag.ms"_s, u"delete.retention.ms"_s});
    addChoice(u"compact,delete"_s, tr("Both"), tr("the latest for each key, until it is too old"),
              {u"retention.ms"_s, u"max.compaction.lag.ms"_s, u"delete.retention.ms"_s});
    auto* group = new QButtonGroup(this);
    for (const auto& choice : std::as_const(m_choices)) {
        column->addWidget(widgets::hairline(this));
        column->addWidget(choice.row, 1);
        group->addButton(choice.button);
    }
}

void CleanupChoices::addChoice(const QString& policy, const QString& title, const QString& note,
                               const QStringList& settings) {
    auto* row = new QWidget(this);
    Choice choice{.policy = policy,
                  .row = row,
                  .button = new QRadioButton(title, row),
                  .inUse = new widgets::PillLabel(tr("in use now"), {}, row),
                  .form = new QWidget(row),
                  .fields = {}};
    choice.button->setAccessibleDescription(note);
    QFont strong; // Only its weight is set, so its size follows the application's.
    strong.setWeight(theme::of(this).font(theme::Face::Strong).weight());
    choice.button->setFont(strong);
    connect(choice.button, &QRadioButton::clicked, this, [this, policy] { choose(policy); });
    auto* aside = new widgets::PlainLabel(note, row, theme::Face::Text, theme::Ink::Secondary);
    aside->setWordWrap(true);
    auto* head = new QHBoxLayout;
    head->addWidget(choice.button);
    head->addWidget(aside, 1);
    head->addWidget(choice.inUse);

    auto* grid = new QGridLayout(choice.form);
    grid->setContentsMargins(24, 4, 0, 2);
    grid->setVerticalSpacing(3);
    for (int i = 0; i < settings.size(); ++i) {
        grid->setColumnStretch(i, 1);
        auto* label = new widgets::PlainLabel(cleanupField(settings[i]).label, choice.form, theme::Face::Small,
                                              theme::Ink::Secondary);
        label->setWordWrap(true);
        choice.fields.append({settings[i], makeField(settings[i], label->text(), choice.form)});
        label->setAlignment(Qt::AlignLeading | Qt::AlignBottom);
        grid->addWidget(label, 0, i);
        grid->addWidget(choice.fields.last().box, 1, i);
    }
    auto* column = new QVBoxLayout(row);
    column->setContentsMargins(14, theme::kGap, 14, theme::kGap);
    column->setSpacing(0);
    column->addStretch(1);
    column->addLayout(head);
    column->addWidget(choice.form);
    column->addStretch(1);
    grid->setHorizontalSpacing(theme::kGap);
    head->setSpacing(theme::kGap);
    m_choices.append(choice);
}

QComboBox* CleanupChoices::makeField(const QString& setting, const QString& label, QWidget* row) {
    auto* box = new QComboBox(row);
    box->setEditable(true);
    box->setCompleter(nullptr);
    box->setInsertPolicy(QComboBox::NoInsert);
    box->setAccessibleName(label);
    box->lineEdit()->setAccessibleName(label);
    box->setToolTip(shell::plainToolTip(tr("%1: %2").arg(setting, models::topics::settingGuide(setting).meaning)));
    for (const qint64 value : cleanupField(setting).suggestions)
        box->addItem(settingShown(setting, QString::number(value)));
    connect(box, &QComboBox::editTextChanged, this, [this, setting](const QString& text) {
        if (const auto value = settingValueWithUnit(setting, text))
            m_settings->stageEdit(setting, *value);
        refresh();
        emit typed();
    });
    return box;
}

void CleanupChoices::choose(const QString& policy) {
    const auto inForce = m_settings->values(false);
    if (policy == policyIn(m_settings->values(true)))
        return;
    const bool compacts = policy.contains(u"compact");
    // Edits that the new policy ignores are dropped, so that the plan holds no surprise.
    for (const auto& name : CleanupSettings::names())
        if (name.startsWith(u"retention.") ? !policy.contains(u"delete") : !compacts && !name.startsWith(u"segment."))
            m_settings->drop(name);
    if (policy == policyIn(inForce))
        m_settings->drop(u"cleanup.policy"_s);
    else
        m_settings->stageEdit(u"cleanup.policy"_s, policy);
    // Without a deadline, the active segment stays open for a week, and the log cleaner waits for enough new messages.
    const auto wanted = CleanupSettings::of(m_settings->values(true));
    if (m_setsDeadline && compacts && !CleanupSettings::of(inForce).compact && !wanted.hasCompactionDeadline() &&
        wanted.minCompactionLagMs <= kOneDayMs)
        m_settings->stageEdit(u"max.compaction.lag.ms"_s, QString::number(kOneDayMs));
    reset();
}

void CleanupChoices::reset() {
    for (auto& choice : m_choices)
        for (auto& field : choice.fields)
            field.value.reset();
    refresh();
    emit typed();
}

void CleanupChoices::refresh() {
    const auto values = m_settings->values(true);
    const QString chosen = policyIn(values);
    const QString inUse = policyIn(m_settings->values(false));
    const auto isEditable = [this](const QString& setting) {
        const auto* row = m_settings->find(setting);
        return row != nullptr && !row->entry.readOnly;
    };
    for (auto& choice : m_choices) {
        choice.button->group()->setExclusive(!chosen.isEmpty());
        choice.button->setChecked(choice.policy == chosen);
        choice.button->setEnabled(isEditable(u"cleanup.policy"_s));
        choice.inUse->setVisible(choice.policy == inUse);
        choice.form->setVisible(choice.policy == chosen);
        for (auto& field : choice.fields) {
            const QString value = values.value(field.setting);
            const bool isActive = choice.policy == chosen && isEditable(field.setting);
            const bool isNews =
                !field.value ||
                (*field.value != value && settingValueWithUnit(field.setting, field.box->currentText()) != value);
            if (isNews || !isActive) {
                const QSignalBlocker quiet(field.box);
                field.box->setCurrentIndex(field.box->findText(settingShown(field.setting, value)));
                field.box->setEditText(settingShown(field.setting, value));
            }
            field.value = value;
            field.box->setEnabled(isActive);
            widgets::setFieldState(field.box, problemOf(field).isEmpty() ? widgets::FieldState::Neutral
                                                                         : widgets::FieldState::Invalid);
        }
    }
    update();
}

QString CleanupChoices::problemOf(const Field& field) {
    const QString text = field.box->currentText();
    const auto value = settingValueWithUnit(field.setting, text);
    return value || text == settingShown(field.setting, field.value.value_or(QString()))
               ? QString()
               : tr("%1: %2").arg(field.box->accessibleName(), value.error());
}

QString CleanupChoices::problem() const {
    for (const auto& choice : m_choices)
        for (const auto& field : choice.fields)
            if (const QString text = problemOf(field); !text.isEmpty())
                return text;
    const auto wanted = m_settings->values(true);
    models::topics::ChangedSettings changed;
    for (const auto& edit : m_settings->pendingEdits())
        changed.insert(edit.name, wanted.contains(edit.name) ? std::optional(wanted.value(edit.name)) : std::nullopt);
    const QString conflict = models::topics::conflictOf(m_settings->values(false), changed);
    return conflict.isEmpty() ? QString() : tr("Kafka refuses this: %1.").arg(conflict);
}

void CleanupChoices::paintEvent(QPaintEvent*) {
    const auto& look = theme::of(this);
    QPainter painter(this);
    for (const auto& choice : std::as_const(m_choices))
        if (choice.button->isChecked())
            painter.fillRect(choice.row->geometry(), theme::mix(look.accentBg, look.panel, 0.5));
}

void CleanupChoices::mousePressEvent(QMouseEvent* event) {
    for (const auto& choice : std::as_const(m_choices)) {
        if (event->button() == Qt::LeftButton && choice.row->geometry().contains(event->pos())) {
            choice.button->setFocus(Qt::MouseFocusReason);
            choice.button->click();
        }
    }
}

} // namespace ui::topics
