#pragma once
// A chart's lines with their colors and values, in two or three columns. The tooltip of an entry has its whole name.

#include <QList>
#include <QWidget>

namespace ui::widgets {
class Doubt;
}

namespace ui::charts {

class ChartLegend : public QWidget {
    Q_OBJECT
public:
    struct Entry {
        QString name;
        QString wholeName;
        int colour = 0; ///< As lineColour() takes it.
        QString value = {};
        QString doubt = {}; ///< The reason for a mark on the value.
        bool operator==(const Entry&) const = default;
    };

    explicit ChartLegend(QWidget* parent = nullptr);
    void setEntries(const QList<Entry>& entries);
    [[nodiscard]] const QList<Entry>& entries() const { return m_entries; }
    /// Keeps the height of this many entries, however few there are.
    void reserve(int entries);
    /// Puts all entries in one row, each as wide as it needs to be.
    void setInline() { m_isInline = true; }
    [[nodiscard]] bool isInline() const { return m_isInline; }
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    bool event(QEvent* event) override;

private:
    void placeDoubts();
    [[nodiscard]] int columnCount() const;
    [[nodiscard]] int rowHeight() const;
    [[nodiscard]] int wantedColumnWidth() const;
    [[nodiscard]] int inlineWidthOf(const Entry& entry) const;
    [[nodiscard]] QRect rectOf(qsizetype entry) const;

    QList<Entry> m_entries;
    QList<widgets::Doubt*> m_doubts; ///< By entry. Entries after the last doubt have none.
    qsizetype m_reserved = 1;
    bool m_isInline = false;
};

} // namespace ui::charts
