#pragma once
// One strip for each partition, darker where it got more messages, and the columns of figures beside the strips.

#include "ui/topics/step_plot.h"

namespace ui::topics {

class PartitionStrips : public StepPlot {
    Q_OBJECT
public:
    explicit PartitionStrips(QWidget* parent);

    void setStrips(const QList<Strip>& strips);
    /// The width that the names of the strips need.
    [[nodiscard]] int labelWidth() const;
    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void follow() override {}
    [[nodiscard]] QStringList describe(qsizetype step, int y) const override;
    void paintStrip(QPainter& painter, const Strip& strip, int top, double highest) const;

    QList<Strip> m_strips;
};

/// Its rows end at its bottom, so they line up with the strips on its left. The titles are above them.
class StripFigures : public QWidget {
    Q_OBJECT
public:
    explicit StripFigures(QWidget* parent);

    void setStrips(const TopicActivity& activity, const QList<Strip>& strips, qint64 nowMs);
    /// Shows only the shares.
    void setNarrow(bool isNarrow);
    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    struct Row {
        QString messages;
        QString share;
        QString last;
        int barPercent = 0; ///< Of the busiest partition's share.
        bool isSkewed = false;
        bool operator==(const Row&) const = default;
    };
    [[nodiscard]] int widthOf(QString Row::* column) const;

    Row m_titles;
    QList<Row> m_rows;
    bool m_isNarrow = false;
};

} // namespace ui::topics
