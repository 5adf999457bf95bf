#include "ui/compose/route_view.h"

#include "ui/compose/compose_fields.h"
#include "ui/compose/composer.h"
#include "ui/compose/key_watch.h"
#include "ui/shell/pieces.h"
#include "ui/theme/style.h"
#include "ui/theme/text_line.h"

#include <QGridLayout>
#include <QMouseEvent>
#include <QPainter>

namespace ui::compose {

namespace {
constexpr int kStripPartitionsMax = 12;
constexpr int kPartitionsListedMax = 100'000;
} // namespace

/// A box for each partition. A click chooses one; the keyboard has the list of partitions for that.
class PartitionStrip : public QWidget {
public:
    PartitionStrip(std::function<void(int)> choose, QWidget* parent)
        : QWidget(parent)
        , m_choose(std::move(choose)) {
        setFixedHeight(theme::of(this).rowHeight());
        setCursor(Qt::PointingHandCursor);
        setToolTip(RouteView::tr("Click a partition to send there, and again to let the key decide."));
    }
    void showRoute(int partitionCount, const models::compose::Route& route) {
        m_count = partitionCount;
        m_route = route;
        update();
    }

protected:
    void paintEvent(QPaintEvent*) override {
        const auto& theme = theme::of(this);
        QPainter painter(this);
        for (int partition = 0; partition < m_count; ++partition) {
            const bool isTarget = m_route.partitions.contains(partition);
            if (isTarget)
                theme::drawBox(&painter, boxOf(partition), theme.accentBg, theme.accent);
            else if (m_route.otherPartitions.contains(partition))
                theme::drawBox(&painter, boxOf(partition), theme.warnBg, theme.warn);
            else
                theme::drawBox(&painter, boxOf(partition), {}, theme.line);
            painter.setPen(isTarget ? theme.ink : theme.ink2);
            theme::drawLine(&painter, theme.font(isTarget ? theme::Face::Strong : theme::Face::Text), boxOf(partition),
                            Qt::AlignCenter, QString::number(partition));
        }
    }
    void mousePressEvent(QMouseEvent* event) override {
        for (int partition = 0; partition < m_count; ++partition)
            if (event->button() == Qt::LeftButton && boxOf(partition).contains(event->pos()))
                return m_choose(partition);
    }

private:
    [[nodiscard]] QRect boxOf(int partition) const {
        const int gap = m_count > kStripPartitionsMax / 2 ? 3 : 6;
        const auto edge = [&](int index) { return (width() + gap) * index / m_count; };
        const QRect box(edge(partition), 0, edge(partition + 1) - edge(partition) - gap, height());
        return QStyle::visualRect(layoutDirection(), rect(), box);
    }

    std::function<void(int)> m_choose;
    int m_count = 0;
    models::compose::Route m_route;
};

RouteView::RouteView(Composer* composer, KeyWatch* keyWatch, QWidget* parent)
    : QWidget(parent)
    , m_composer(composer)
    , m_keyWatch(keyWatch)
    , m_grid(new QGridLayout(this))
    , m_title(new widgets::PlainLabel(tr("Where it goes"), this, theme::Face::Strong))
    , m_partition(new LabeledChoice(tr("Partition"), LabeledChoice::kFitsChoice, theme::Face::Text, this))
    , m_headline((new widgets::PlainLabel({}, this))->shrinkable())
    , m_strip(new PartitionStrip(
          [this](int partition) { choose(partition == m_composer->draft().partition ? -1 : partition); }, this))
    , m_earlier(new widgets::PlainLabel({}, this))
    , m_method(new widgets::PlainLabel({}, this, theme::Face::Small, theme::Ink::Secondary)) {
    m_headline->setObjectName(QStringLiteral("route"));
    m_earlier->setWordWrap(true);
    m_method->setWordWrap(true);
    m_grid->setHorizontalSpacing(theme::kGap);
    m_grid->setVerticalSpacing(6);
    m_grid->setColumnStretch(1, 1);
    connect(m_partition, &QComboBox::activated, this, [this](int index) { choose(index - 1); });
    connect(keyWatch, &KeyWatch::changed, this, [this] { refresh(); });
    setOneLine(false);
}

void RouteView::setOneLine(bool isOneLine) {
    m_isOneLine = isOneLine;
    for (auto* widget : QWidgetList{m_title, m_partition, m_headline, m_strip, m_earlier, m_method})
        m_grid->removeWidget(widget);
    m_grid->addWidget(m_partition, 0, 2);
    if (isOneLine) {
        m_grid->setContentsMargins(kFormMargin, theme::kGap, kFormMargin, 0);
        m_grid->addWidget(m_headline, 0, 0);
        m_grid->addWidget(m_earlier, 0, 1);
    } else {
        m_grid->setContentsMargins({});
        m_grid->addWidget(m_title, 0, 0, 1, 2);
        int row = 0;
        for (auto* widget : QWidgetList{m_headline, m_strip, m_earlier, m_method})
            m_grid->addWidget(widget, ++row, 0, 1, 3);
    }
    m_headline->setFace(isOneLine ? theme::Face::Strong : theme::Face::Figure);
    m_title->setVisible(!isOneLine);
    refresh();
}

void RouteView::choose(int partition) {
    m_composer->editOpen([partition](OpenDraft& open) {
        open.pinnedPartition = -1;
        open.draft.partition = partition;
    });
}

void RouteView::refresh() {
    const auto& route = m_keyWatch->route();
    const auto destination = m_composer->destination();
    const int partitionCount = destination ? destination->profile.partitionCount : 0;
    refreshChoices(partitionCount);
    m_headline->setText(route.headline);
    m_strip->showRoute(partitionCount, route);
    m_strip->setVisible(!m_isOneLine && partitionCount > 1 && partitionCount <= kStripPartitionsMax);

    // One line has room for one of the two sentences.
    const bool showsMethodInstead = m_isOneLine && route.earlierValues.isEmpty();
    m_earlier->setText(showsMethodInstead ? route.method : route.earlierValues);
    m_earlier->setToolTip(m_isOneLine ? shell::plainToolTip(route.method) : QString());
    const auto calm = m_isOneLine ? theme::Ink::Secondary : theme::Ink::Primary;
    m_earlier->setInk(route.otherPartitions.isEmpty() ? calm : theme::Ink::Warn);
    m_earlier->setVisible(m_isOneLine || !route.earlierValues.isEmpty());
    m_method->setText(route.method);
    m_method->setVisible(!m_isOneLine && !route.method.isEmpty());
}

// The choice never changes by itself. The check reports a partition that does not exist.
void RouteView::refreshChoices(int partitionCount) {
    const auto& draft = m_composer->draft();
    const int count = std::min(std::max(partitionCount, draft.partition + 1), kPartitionsListedMax);
    QStringList choices = m_partition->choices();
    if (choices.size() != count + 1) {
        choices = {tr("By key")};
        for (int partition = 0; partition < count; ++partition)
            choices.append(tr("Partition %1").arg(partition));
    }
    m_partition->setChoices(choices, draft.partition + 1);
    m_partition->setEnabled(!draft.topic.isEmpty());
}

} // namespace ui::compose
