#include "ui/schemas/changes_view.h"

#include "models/serdes/decode.h"
#include "ui/schemas/cell_table.h"
#include "ui/theme/icons.h"
#include "ui/theme/style.h"
#include "ui/theme/text_line.h"
#include "ui/widgets/doubt.h"

#include <QPainter>
#include <QVBoxLayout>

namespace ui::schemas {

using models::registry::FieldChange;
using models::registry::Outcome;
using models::registry::Readers;
using namespace Qt::StringLiterals;

namespace {

enum ChangeColumn { KindColumn, PathColumn, WhatColumn, OldReadersColumn, NewReadersColumn };

theme::Ink inkOf(Outcome outcome) {
    if (outcome == Outcome::Reads)
        return theme::Ink::Good;
    return isBreaking(outcome) ? theme::Ink::Bad : theme::Ink::Warn;
}

QString iconOf(Outcome outcome) {
    if (outcome == Outcome::Reads)
        return u"check"_s;
    return outcome == Outcome::Unknown ? u"info"_s : u"warning"_s;
}

Cell effectCell(const models::registry::Effect& effect) {
    if (effect.outcome == Outcome::Reads)
        return {.text = effect.text, .ink = theme::Ink::Secondary};
    return {.text = effect.text, .ink = inkOf(effect.outcome), .icon = iconOf(effect.outcome)};
}

theme::Tone toneOf(FieldChange::Kind kind) {
    if (kind == FieldChange::Kind::Added)
        return theme::Tone::Good;
    return kind == FieldChange::Kind::Removed ? theme::Tone::Neutral : theme::Tone::Info;
}

} // namespace

/// An icon beside a headline and its explanation.
class ChangesView::Statement : public QWidget {
public:
    explicit Statement(QWidget* parent)
        : QWidget(parent)
        , m_headline(new widgets::DoubtedLabel(this, theme::Face::Strong))
        , m_detail(new widgets::PlainLabel({}, this, theme::Face::Text, theme::Ink::Secondary)) {
        auto* column = new QVBoxLayout(this);
        column->setContentsMargins(36, 0, 14, 0);
        column->setSpacing(2);
        for (auto* label : QList<widgets::PlainLabel*>{m_headline, m_detail}) {
            label->setWordWrap(true);
            column->addWidget(label);
        }
    }
    void set(const QString& icon, theme::Ink ink, const QString& headline, const QString& detail,
             const QString& doubt = {}) {
        m_icon = icon;
        m_ink = ink;
        m_headline->set(models::serdes::safeText(headline), doubt);
        m_detail->setText(models::serdes::safeText(detail));
        m_detail->setVisible(!detail.isEmpty());
        show();
        update();
    }

protected:
    void paintEvent(QPaintEvent*) override {
        QPainter painter(this);
        theme::drawIcon(&painter, {12, 1, 16, 16}, m_icon, theme::of(this).colour(m_ink));
    }

private:
    widgets::DoubtedLabel* m_headline;
    widgets::PlainLabel* m_detail;
    QString m_icon;
    theme::Ink m_ink = theme::Ink::Secondary;
};

ChangesView::ChangesView(QWidget* parent)
    : QWidget(parent)
    , m_table(new CellTable(tr("Changes"),
                            {{u"change"_s, tr("Change")},
                             {u"field"_s, tr("Field")},
                             {u"what"_s, tr("What")},
                             {u"oldReaders"_s, {}},
                             {u"newReaders"_s, {}}},
                            WhatColumn, 10, this))
    , m_remark(new widgets::PlainLabel({}, this, theme::Face::Text, theme::Ink::Secondary))
    , m_backward(new Statement(this))
    , m_forward(new Statement(this))
    , m_consumers(new Statement(this))
    , m_advice(new Statement(this)) {
    m_remark->setWordWrap(true);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, theme::kGap);
    column->setSpacing(10);
    auto* remark = new QHBoxLayout;
    remark->setContentsMargins(13, 0, 13, 0);
    remark->addWidget(m_remark);
    column->addLayout(remark);
    column->addWidget(m_table);
    for (auto* statement : {m_backward, m_forward, m_consumers, m_advice})
        column->addWidget(statement);
    column->addStretch(1);
    showRemark({});
}

int ChangesView::comfortableWidth() const {
    constexpr int kPaddings = 108;
    constexpr int kWordsBesideReaders = 5; // The kind, and two words each for the field and for what changed.
    const QFont font = theme::of(this).font(theme::Face::SmallMedium);
    int kindWidth = 0;
    for (const auto kind :
         {FieldChange::Kind::Added, FieldChange::Kind::Removed, FieldChange::Kind::Renamed, FieldChange::Kind::Changed})
        kindWidth = std::max(kindWidth, theme::textWidth(font, changeKindText(kind)));
    const int readersWidth = theme::textWidth(font, tr("Readers on v%1").arg(1));
    return kWordsBesideReaders * kindWidth + 2 * readersWidth + kPaddings;
}

void ChangesView::showRemark(const QString& text) {
    m_remark->setText(models::serdes::safeText(text));
    m_remark->show();
    m_table->hide();
    for (auto* statement : {m_backward, m_forward, m_consumers, m_advice})
        statement->hide();
    m_earlier = 0;
}

void ChangesView::showChanges(const models::registry::SchemaChanges& changes, int earlier, int later,
                              const QString& level, bool advises) {
    QList<CellRow> rows;
    QStringList advice;
    for (const auto& change : changes.changes) {
        rows.append({QString::number(rows.size()),
                     {{.text = changeKindText(change.kind), .pill = toneOf(change.kind)},
                      {changedFieldText(change), change.path.isEmpty() ? theme::Face::Text : theme::Face::Mono},
                      {change.what},
                      effectCell(change.oldReaders),
                      effectCell(change.newReaders)}});
        if (advises && !change.advice.isEmpty() && !advice.contains(change.advice))
            advice.append(change.advice);
    }
    m_table->setColumnTitle(OldReadersColumn, tr("Readers on v%1").arg(earlier));
    m_table->setColumnTitle(NewReadersColumn, tr("Readers on v%1").arg(later));
    m_table->setRows(rows);
    m_table->setVisible(!rows.isEmpty());
    m_remark->setText(tr("No field changed."));
    m_remark->setVisible(rows.isEmpty() && !changes.isIncomplete);

    for (const Readers readers : {Readers::New, Readers::Old}) {
        const bool isOld = readers == Readers::Old;
        const auto verdict = verdictFor(readers, changes, earlier, later);
        QStringList sentences{verdict.detail};
        const bool isChecked = level.startsWith(u"FULL") || level.startsWith(isOld ? u"FORWARD" : u"BACKWARD");
        if (!isChecked && !level.isEmpty() && verdict.outcome != Outcome::Reads)
            sentences.append(tr("The registry does not check this direction."));
        (isOld ? m_forward : m_backward)
            ->set(iconOf(verdict.outcome), inkOf(verdict.outcome), verdict.headline, sentences.join(u' ').trimmed());
        (isOld ? m_harmsOldReaders : m_harmsNewReaders) = verdict.outcome != Outcome::Reads;
    }
    constexpr qsizetype kAdviceMax = 4;
    if (advice.isEmpty())
        m_advice->hide();
    else
        m_advice->set(u"edit"_s, theme::Ink::Secondary, tr("Advice"), advice.mid(0, kAdviceMax).join(u' '));
    m_earlier = earlier;
    m_later = later;
    describeReaders();
}

void ChangesView::setReaders(const SubjectReaders& readers) {
    m_readers = readers;
    describeReaders();
}

void ChangesView::describeReaders() {
    if (m_earlier == 0)
        return;
    if (!m_harmsOldReaders && !m_harmsNewReaders)
        return m_consumers->hide();
    const auto groups = static_cast<int>(m_readers.topicsByGroup.size());
    if (groups == 0)
        return m_consumers->set(u"group"_s, theme::Ink::Secondary, m_readers.whyNoGroups(), {}, m_readers.doubt());
    m_consumers->set(u"group"_s, theme::Ink::Warn, tr("This change may break %n consumer group(s).", nullptr, groups),
                     m_readers.describe(m_earlier, m_harmsOldReaders, m_later, m_harmsNewReaders), m_readers.doubt());
}

} // namespace ui::schemas
