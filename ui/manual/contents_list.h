#pragma once
// The list beside the manual's text. It shows the pages with the sections of the open one, or what a search has found.

#include "models/manual/search.h"

#include <QListWidget>

namespace ui::manual {

class ContentsList : public QListWidget {
    Q_OBJECT
public:
    explicit ContentsList(QWidget* parent);

    void showContents(const models::manual::Manual& manual, const QString& openPage);
    void showHits(const QList<models::manual::Hit>& hits);
    /// Highlights the row that leads to `target`.
    void mark(const models::manual::Target& target);

signals:
    void chosen(const models::manual::Target& target);

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    struct Row {
        enum class Kind { Caption, Page, Section, Hit };
        Kind kind = Kind::Caption;
        QString text;
        models::manual::Target target = {};
        QString note = {};
        bool operator==(const Row&) const = default;
    };
    class Delegate;

    void setRows(const QList<Row>& rows);
    void choose(int row);

    QList<Row> m_rows;
};

} // namespace ui::manual
