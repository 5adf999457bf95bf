#pragma once
// The popup in which one limit of a query is edited. Enter applies it and Escape discards it. It refuses input that is
// not valid and says why.

#include "ui/query/query.h"

#include <QWidget>
#include <functional>

class QFormLayout;
class QLineEdit;
class QVBoxLayout;

namespace ui::widgets {
class PlainLabel;
}

namespace ui::query {

class LimitEditor : public QWidget {
    Q_OBJECT
public:
    /// It deletes itself when it closes. Call one of the edit functions, then popup().
    LimitEditor(Query query, QWidget* parent);
    /// Replaces the topic at `index` of the query.
    void editTopic(int index, const QStringList& choices);
    void editTime();
    void editPartitions(int count);
    void editStart(int partitionCount);
    void editReadLimits();
    /// Shows it below `anchor`, within the screen.
    void popup(const QWidget* anchor);

signals:
    void applied(const ui::query::Query& query);

protected:
    void paintEvent(QPaintEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    QLineEdit* addField(const QString& name, const QString& placeholder, const QString& text);
    void addHint(const QString& text);
    void apply();

    Query m_query;
    /// Writes the form into the query. It returns what is wrong, or an empty string.
    std::function<QString(Query&)> m_read;
    QVBoxLayout* m_body;
    QFormLayout* m_form;
    widgets::PlainLabel* m_problem;
};

} // namespace ui::query
