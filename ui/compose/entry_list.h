#pragma once
// A list whose entries have two lines: templates, the history and the placeholders. A click or Enter chooses one.

#include "ui/theme/theme.h"

#include <QListWidget>

namespace ui::compose {

struct ListEntry {
    QString title;
    QString detail = {};
    QString note = {};     ///< It follows the title: "edited".
    QString trailing = {}; ///< It is at the end of the first line: "13:58".
    theme::Ink detailInk = theme::Ink::Secondary;
    qint64 id = 0;
    bool isHeading = false;
    bool isOpen = false;
    bool isPlaceholder = false;
    bool operator==(const ListEntry&) const = default;
};

class EntryList : public QListWidget {
    Q_OBJECT
public:
    EntryList(const QString& name, const QString& emptyText, QWidget* parent);
    void setEntries(const QList<ListEntry>& entries);
    [[nodiscard]] const QList<ListEntry>& entries() const { return m_entries; }
    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

signals:
    void chosen(qint64 id);

protected:
    void paintEvent(QPaintEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;

private:
    void choose(int row);

    QList<ListEntry> m_entries;
    QString m_emptyText;
    bool m_isSecondClick = false; ///< A double click chooses only once.
};

} // namespace ui::compose
