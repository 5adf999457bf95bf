#include "ui/charts/past_key.h"

#include "models/base/format.h"
#include "models/series/metrics_store.h"
#include "ui/charts/chart_scene.h"
#include "ui/charts/text.h"
#include "ui/charts/time_chart.h"
#include "ui/widgets/flow_layout.h"
#include "ui/widgets/label.h"

#include <QDateTime>
#include <QHBoxLayout>
#include <QPainter>

namespace ui::charts {
namespace {

constexpr int kKeySampleWidth = 16;
constexpr qsizetype kKeyReasonsMax = 2;

QString unknownTitle(const QList<Stretch>& stretches, const Stretch& time, qint64 nowMs) {
    const Stretch& first = stretches.first();
    if (stretches.size() > 1)
        return Text::tr("Unknown at times:");
    if (first.fromMs > time.fromMs) {
        const QString from = minuteLabel(first.fromMs, nowMs), to = minuteLabel(first.toMs, nowMs);
        return from == to ? Text::tr("Unknown at about %1:").arg(from)
                          : Text::tr("Unknown from about %1 to %2:").arg(from, to);
    }
    return first.toMs < time.toMs ? Text::tr("Unknown before about %1:").arg(minuteLabel(first.toMs, nowMs))
                                  : Text::tr("Unknown:");
}

qint64 watchedSinceMs(const QList<LineCoverage>& lines, const Stretch& watched) {
    qint64 sinceMs = watched.toMs;
    for (const auto& line : lines)
        if (line.watchedSinceMs > 0)
            sinceMs = std::min(sinceMs, line.watchedSinceMs);
    return sinceMs;
}

/// One entry for each of the reasons that cover the most time. The cursor names the others.
QList<KeyEntry> entriesOfDoubts(const QList<LineCoverage>& lines, bool isUnknown, const Stretch& time, qint64 nowMs) {
    constexpr qint64 kInvisiblePart = 300;
    QMap<QString, QList<Stretch>> byReason;
    for (const auto& line : lines)
        for (const auto& doubt : line.doubts)
            if (doubt.isUnknown == isUnknown && doubt.toMs - doubt.fromMs > (time.toMs - time.fromMs) / kInvisiblePart)
                byReason[doubt.reason].append({doubt.fromMs, doubt.toMs});
    QStringList reasons = byReason.keys();
    std::ranges::stable_sort(reasons, std::greater(), [&byReason](const QString& reason) {
        qint64 sumMs = 0;
        for (const Stretch& stretch : united(byReason.value(reason)))
            sumMs += stretch.toMs - stretch.fromMs;
        return sumMs;
    });
    QList<KeyEntry> entries;
    for (const QString& reason : reasons.mid(0, kKeyReasonsMax))
        entries.append(isUnknown
                           ? KeyEntry{Origin::Unknown, unknownTitle(united(byReason[reason]), time, nowMs), reason}
                           : KeyEntry{Origin::Approximate, Text::tr("Partly approximate:"), reason});
    return entries;
}

} // namespace

QList<KeyEntry> keyOf(const QList<LineCoverage>& lines, const Stretch& time, qint64 nowMs) {
    QList<KeyEntry> entries;
    if (const auto watched = stretchesOf(lines, &LineCoverage::watched); !watched.isEmpty()) {
        const bool hasOneStart = watched.size() == 1 && watched[0].fromMs > time.fromMs &&
                                 nowMs - watched[0].toMs < models::series::MetricsStore::kCurrentMs;
        entries.append({Origin::Watched,
                        hasOneStart
                            ? Text::tr("Watched since %1").arg(minuteLabel(watchedSinceMs(lines, watched[0]), nowMs))
                            : Text::tr("Watched")});
    }
    if (!stretchesOf(lines, &LineCoverage::reconstructed).isEmpty())
        entries.append({Origin::Reconstructed, Text::tr("Reconstructed"), Text::tr("from timestamps and commits")});
    return entries + entriesOfDoubts(lines, true, time, nowMs) + entriesOfDoubts(lines, false, time, nowMs);
}

class PastKey::Item : public QWidget {
public:
    explicit Item(QWidget* parent)
        : QWidget(parent)
        , m_title(new widgets::PlainLabel({}, this, theme::Face::SmallMedium))
        , m_text(new widgets::PlainLabel({}, this, theme::Face::Small, theme::Ink::Secondary)) {
        auto* layout = new QHBoxLayout(this);
        layout->setContentsMargins({});
        layout->setSpacing(4);
        layout->addSpacing(kKeySampleWidth + 6);
        layout->addWidget(m_title);
        layout->addWidget(m_text->shrinkable(), 1);
        layout->addSpacing(theme::kPad);
    }
    void set(const KeyEntry& entry) {
        m_title->setText(entry.title);
        m_text->setText(entry.text);
        m_text->setVisible(!entry.text.isEmpty());
        if (std::exchange(m_origin, entry.origin) != entry.origin)
            update();
    }

protected:
    void paintEvent(QPaintEvent*) override {
        const theme::Theme& t = theme::of(this);
        QPainter painter(this);
        const int left = isRightToLeft() ? width() - kKeySampleWidth : 0;
        const QRect sample(left, height() / 2 - 4, kKeySampleWidth, 9);
        if (m_origin == Origin::Unknown) {
            paintHatching(&painter, t, sample);
            painter.setPen(t.line2);
            painter.drawRect(sample.adjusted(0, 0, -1, -1));
        } else {
            paintAxisPart(&painter, t, left, left + kKeySampleWidth, height() / 2, m_origin == Origin::Watched);
        }
    }

private:
    widgets::PlainLabel* m_title;
    widgets::PlainLabel* m_text;
    Origin m_origin = Origin::Watched;
};

PastKey::PastKey(const QList<const TimeChart*>& charts, QWidget* parent)
    : QWidget(parent)
    , m_charts(charts) {
    setLayout(new widgets::FlowLayout(4));
    layout()->setContentsMargins({});
    for (const auto* chart : charts)
        connect(chart, &TimeChart::drawn, this, &PastKey::refresh);
}

void PastKey::refresh() {
    QList<LineCoverage> lines;
    Stretch time;
    for (const auto* chart : std::as_const(m_charts)) {
        lines += chart->coverage();
        time = std::max(time, chart->drawnTime(), [](const Stretch& a, const Stretch& b) { return a.toMs < b.toMs; });
    }
    const auto entries = keyOf(lines, time, QDateTime::currentMSecsSinceEpoch());
    while (m_items.size() < entries.size()) {
        m_items.append(new Item(this));
        layout()->addWidget(m_items.last());
    }
    for (qsizetype i = 0; i < m_items.size(); ++i) {
        if (i < entries.size())
            m_items[i]->set(entries[i]);
        m_items[i]->setVisible(i < entries.size());
    }
}

} // namespace ui::charts
