#pragma once
// The section Schemas of a copy: whether they are registered on the target, and what happens to each.

#include "models/replay/facts.h"

#include <QWidget>

class QCheckBox;

namespace ui::widgets {
class TableView;
} // namespace ui::widgets

namespace ui::replay {

class SchemasSection : public QWidget {
    Q_OBJECT
public:
    explicit SchemasSection(QWidget* parent);
    [[nodiscard]] models::replay::SchemaIds choice() const;
    void setChoice(models::replay::SchemaIds choice);
    void showPlanned(const QList<models::replay::Prepared>& parts);

signals:
    void edited();

private:
    class Rows;
    QCheckBox* m_copy;
    QCheckBox* m_keep;
    widgets::TableView* m_table;
    Rows* m_rows;
};

} // namespace ui::replay
