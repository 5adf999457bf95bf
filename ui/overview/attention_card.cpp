#include "ui/overview/attention_card.h"

#include "models/base/format.h"
#include "models/base/time_zone.h"
#include "ui/theme/icons.h"
#include "ui/widgets/accessible.h"
#include "ui/widgets/button.h"
#include "ui/widgets/label.h"

#include <QApplication>
#include <QDateTime>
#include <QGridLayout>
#include <QPainter>
#include <QTextLayout>
#include <cmath>

namespace ui::overview {

using namespace Qt::StringLiterals;
using theme::Tone;
using widgets::PlainLabel;

class AttentionCard::Icon : public QWidget {
public:
    using QWidget::QWidget;
    void setTone(Tone tone) {
        if (std::exchange(m_tone, tone) != tone)
            update();
    }
    [[nodiscard]] QSize sizeHint() const override { return {theme::scaled(this, 16), theme::scaled(this, 16)}; }
    [[nodiscard]] QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    void paintEvent(QPaintEvent*) override {
        QPainter painter(this);
        const QString name = m_tone == Tone::Bad    ? u"failed"_s
                             : m_tone == Tone::Warn ? u"warning"_s
                             : m_tone == Tone::Good ? u"check"_s
                                                    : u"info"_s;
        const QSize size = sizeHint();
        theme::drawIcon(&painter, {QPoint(0, (height() - size.height()) / 2), size}, name,
                        theme::of(this).toneInk(m_tone));
    }

private:
    Tone m_tone = Tone::Neutral;
};

/// Plain text that wraps, with some of its words in bold.
class AttentionCard::SentenceLabel : public PlainLabel {
public:
    explicit SentenceLabel(QWidget* parent)
        : PlainLabel({}, parent) {
        setWordWrap(true);
    }
    void set(const QString& sentence, const QStringList& names) {
        m_names = names;
        setText(sentence);
    }
    [[nodiscard]] int heightForWidth(int width) const override {
        QTextLayout layout;
        return layOut(layout, width);
    }

protected:
    void paintEvent(QPaintEvent*) override {
        QTextLayout layout;
        const int needed = layOut(layout, width());
        QPainter painter(this);
        painter.setPen(theme::of(this).ink);
        layout.draw(&painter, QPoint(0, (height() - needed) / 2));
    }

private:
    int layOut(QTextLayout& layout, int width) const {
        const QString shown = models::format::inOrder(text());
        const auto isInName = [&shown](qsizetype at) {
            return at >= 0 && at < shown.size() && shown[at].script() == QChar::Script_Latin;
        };
        QTextCharFormat bold;
        bold.setFont(theme::of(this).font(theme::Face::Strong));
        QList<QTextLayout::FormatRange> ranges;
        qsizetype from = 0;
        for (const auto& name : m_names) {
            // The second name may be a part of the first, but a translation may also swap the two.
            for (const qsizetype start : {from, qsizetype(0)}) {
                qsizetype at = name.isEmpty() ? -1 : shown.indexOf(name, start);
                while (at >= 0 && (isInName(at - 1) || isInName(at + name.size())))
                    at = shown.indexOf(name, at + 1);
                if (at < 0)
                    continue;
                ranges.append({static_cast<int>(at), static_cast<int>(name.size()), bold});
                from = at + name.size();
                break;
            }
        }
        QTextOption option;
        option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
        option.setTextDirection(layoutDirection());
        layout.setText(shown);
        layout.setFont(theme::of(this).font(theme::Face::Text));
        layout.setTextOption(option);
        layout.setFormats(ranges);
        double y = 0;
        layout.beginLayout();
        for (QTextLine line = layout.createLine(); line.isValid(); line = layout.createLine()) {
            line.setLineWidth(std::max(1, width));
            line.setPosition({0, y});
            y += line.height();
        }
        layout.endLayout();
        return static_cast<int>(std::ceil(y));
    }

    QStringList m_names;
};

AttentionCard::AttentionCard(QWidget* parent)
    : Card(parent)
    , m_icon(new Icon(this))
    , m_heading(new PlainLabel({}, this, theme::Face::Strong))
    , m_summary(new PlainLabel({}, this, theme::Face::Small, theme::Ink::Secondary))
    , m_grid(new QGridLayout) {
    widgets::setAccessibleRole(this, QAccessible::Grouping);
    setAccessibleName(tr("Needs attention"));
    auto* more = widgets::localAction(this, {}, [this] {
        m_showsAll = !m_showsAll;
        refresh();
    });
    m_more = (new widgets::Button(more, theme::ButtonKind::Quiet, this))->small();
    m_heading->setElide(Qt::ElideNone);
    m_heading->setMinimumHeight(24);
    m_summary->setWordWrap(true);
    auto* top = new QHBoxLayout;
    top->setSpacing(theme::kGap);
    top->addWidget(m_icon);
    top->addWidget(m_heading);
    top->addWidget(m_summary, 1);
    top->addWidget(m_more);
    m_grid->setHorizontalSpacing(0);
    m_grid->setVerticalSpacing(6);
    m_grid->setColumnMinimumWidth(1, 6);
    for (const int gap : {3, 5, 7})
        m_grid->setColumnMinimumWidth(gap, theme::kPad);
    m_grid->setColumnStretch(4, 1);
    body()->setContentsMargins(14, 7, 14, 7);
    body()->setSpacing(6);
    body()->addLayout(top);
    body()->addLayout(m_grid);
    setAttention(assess({}));
}

void AttentionCard::addRow() {
    const auto index = m_rows.size();
    auto* action =
        widgets::localAction(this, {}, [this, index] { emit chosen(m_attention.problems.value(index).place); });
    const Row row{
        widgets::hairline(this),
        new Icon(this),
        new PlainLabel({}, this, theme::Face::Medium),
        new SentenceLabel(this),
        new PlainLabel({}, this, theme::Face::Small, theme::Ink::Secondary),
        new widgets::Button(action, index == 0 ? theme::ButtonKind::Primary : theme::ButtonKind::Normal, this)};
    row.label->setElide(Qt::ElideNone);
    row.since->setElide(Qt::ElideNone);
    row.since->setAlignment(Qt::AlignTrailing | Qt::AlignVCenter);
    row.button->setSizePolicy(QSizePolicy::Minimum, QSizePolicy::Fixed);
    const int top = 2 * static_cast<int>(index);
    m_grid->addWidget(row.line, top, 0, 1, 9);
    int column = 0;
    for (auto* part : std::initializer_list<QWidget*>{row.icon, row.label, row.sentence, row.since, row.button})
        m_grid->addWidget(part, top + 1, std::exchange(column, column + 2));
    setTabOrder(m_rows.isEmpty() ? m_more : m_rows.last().button, row.button);
    m_rows.append(row);
}

void AttentionCard::setAttention(const Attention& attention) {
    if (std::exchange(m_attention, attention) != attention)
        refresh();
}

Tone AttentionCard::tone() const {
    if (!m_attention.problems.isEmpty())
        return m_attention.problems.first().tone;
    return m_attention.unchecked.isEmpty() ? Tone::Good : Tone::Neutral;
}

void AttentionCard::refresh() {
    const auto& problems = m_attention.problems;
    const auto count = static_cast<int>(problems.size());
    m_icon->setTone(tone());
    m_icon->setVisible(count == 0);
    m_heading->setText(count > 0              ? tr("Needs attention")
                       : tone() == Tone::Good ? tr("Nothing needs attention")
                                              : tr("No problems found so far"));
    QStringList summary;
    if (count > 0)
        summary.append(tr("%Ln problem(s)", nullptr, count));
    if (!m_attention.unchecked.isEmpty())
        summary.append(tr("Not checked: %1").arg(QLocale().createSeparatedList(m_attention.unchecked)));
    m_summary->setText(summary.join(u"  \u00b7  "_s));
    const QString reasons = m_attention.reasons.join(u' ');
    m_summary->setToolTip(reasons.isEmpty() ? QString() : u"<span>%1</span>"_s.arg(reasons.toHtmlEscaped()));
    m_summary->setAccessibleDescription(reasons);
    m_more->action()->setText(m_showsAll ? tr("Show fewer") : tr("Show all %1").arg(count));

    const int shown = m_showsAll ? count : std::min(count, kRowsAtFirst);
    while (m_rows.size() < shown)
        addRow();
    const QWidget* const focused = isAncestorOf(QApplication::focusWidget()) ? QApplication::focusWidget() : nullptr;
    m_more->setVisible(count > kRowsAtFirst);
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    for (int i = 0; i < m_rows.size(); ++i) {
        const Row& row = m_rows[i];
        for (auto* part :
             std::initializer_list<QWidget*>{row.line, row.icon, row.label, row.sentence, row.since, row.button})
            part->setVisible(i < shown);
        if (i >= shown)
            continue;
        const auto& problem = problems[i];
        row.icon->setTone(problem.tone);
        row.label->setText(problem.label);
        row.label->setInk(problem.tone == Tone::Bad ? theme::Ink::Bad : theme::Ink::Warn);
        row.sentence->set(problem.sentence, problem.names);
        const QString time = now - problem.sinceMs > 20 * 3'600'000LL
                                 ? models::format::dayAndClock(problem.sinceMs, false)
                                 : models::zone::at(problem.sinceMs).toString(u"HH:mm");
        row.since->setText(problem.sinceMs > 0 ? tr("since %1").arg(time) : QString());
        row.button->action()->setText(problem.button);
        row.button->setAccessibleDescription(problem.sentence);
    }
    if (focused != nullptr && focused->isHidden())
        setFocus(Qt::OtherFocusReason); // Enter must not press the control that happens to come next.
}

} // namespace ui::overview
