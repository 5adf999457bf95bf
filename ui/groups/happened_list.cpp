#include "ui/groups/happened_list.h"

#include "ui/widgets/button.h"
#include "ui/widgets/label.h"

#include <QGridLayout>
#include <QPainter>

namespace ui::groups {

using widgets::PlainLabel;

class HappenedList::Sign : public QWidget {
public:
    explicit Sign(QWidget* parent)
        : QWidget(parent) {
        setFixedSize(12, QFontMetrics(theme::of(this).font(theme::Face::Medium)).height());
    }
    void setKind(models::activity::GroupEvent::Kind kind) {
        if (std::exchange(m_kind, kind) != kind)
            update();
    }

protected:
    void paintEvent(QPaintEvent*) override {
        QPainter painter(this);
        paintEventSign(&painter, theme::of(this), QRectF(rect()).center(), {.kind = m_kind});
    }

private:
    models::activity::GroupEvent::Kind m_kind = {};
};

HappenedList::HappenedList(QWidget* parent)
    : Card(tr("What happened"), {}, parent)
    , m_grid(new QGridLayout) {
    auto* more = widgets::localAction(this, {}, [this] {
        m_rowsMax = m_events.size() > m_rowsMax ? m_rowsMax + kRowsMore : kRowsAtFirst;
        refreshRows();
    });
    m_more = (new widgets::Button(more, theme::ButtonKind::Quiet, this))->small();
    head()->addWidget(m_more);
    m_grid->setHorizontalSpacing(theme::kGap);
    m_grid->setVerticalSpacing(0);
    m_grid->setColumnStretch(2, 1);
    body()->setContentsMargins(14, 7, 14, 12);
    body()->addLayout(m_grid);
    body()->addStretch(1);
    refreshRows();
}

void HappenedList::showEvents(const GroupEvents& events, qint64 nowMs) {
    m_events = {events.crbegin(), events.crend()};
    m_nowMs = nowMs;
    refreshRows();
    setVisible(!events.isEmpty());
}

void HappenedList::addRow() {
    const Row row{new PlainLabel({}, this, theme::Face::Text, theme::Ink::Secondary), new Sign(this),
                  new PlainLabel({}, this, theme::Face::Medium),
                  new PlainLabel({}, this, theme::Face::Small, theme::Ink::Secondary)};
    row.time->setElide(Qt::ElideNone);
    row.title->setWordWrap(true);
    row.detail->setWordWrap(true);
    const int top = 3 * static_cast<int>(m_rows.size()); // The third line of each is the gap below it.
    m_grid->addWidget(row.time, top, 0, Qt::AlignTop | Qt::AlignTrailing);
    m_grid->addWidget(row.sign, top, 1, Qt::AlignTop);
    m_grid->addWidget(row.title, top, 2);
    m_grid->addWidget(row.detail, top + 1, 2);
    m_rows.append(row);
}

void HappenedList::refreshRows() {
    constexpr int kRowGap = 10;
    const qsizetype shown = std::min(m_events.size(), m_rowsMax);
    while (m_rows.size() < shown)
        addRow();
    for (int i = 0; i < m_rows.size(); ++i) {
        const Row& row = m_rows[i];
        const auto event = m_events.value(i);
        row.time->setText(startText(event, m_nowMs));
        row.sign->setKind(event.kind);
        row.title->setText(event.title);
        row.detail->setText(event.detail);
        for (auto* part : std::initializer_list<QWidget*>{row.time, row.sign, row.title})
            part->setVisible(i < shown);
        row.detail->setVisible(i < shown && !event.detail.isEmpty());
        if (const int gap = i + 1 < shown ? kRowGap : 0;
            m_grid->rowCount() <= 3 * i + 2 || m_grid->rowMinimumHeight(3 * i + 2) != gap)
            m_grid->setRowMinimumHeight(3 * i + 2, gap);
    }
    const qsizetype more = std::min(m_events.size() - shown, kRowsMore);
    m_more->action()->setText(more > 0 ? tr("Show %1 more").arg(more) : tr("Show fewer"));
    m_more->setVisible(m_events.size() > kRowsAtFirst);
}

} // namespace ui::groups
