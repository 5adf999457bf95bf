#pragma once
// The streams, tables and queries of a ksqlDB server, one list at a time.

#include "models/ksql/catalog.h"
#include "ui/widgets/card.h"

class QStackedWidget;

namespace ui::widgets {
class PlainTableView;
class SegmentedChoice;
class StateStack;
} // namespace ui::widgets

namespace ui::ksql {

class CatalogCard : public widgets::Card {
    Q_OBJECT
public:
    explicit CatalogCard(QWidget* parent);

    void showCatalog(const models::ksql::Catalog& catalog);
    /// Forgets the lists, and says that they are being loaded.
    void showLoading();
    /// It keeps the lists if there are any.
    void showFailure(const models::Error& error, QAction* retry);
    /// Selects a stream, table or query, now or when it is listed.
    void select(const QString& name);
    void setRowActions(const QList<QAction*>& ofSources, const QList<QAction*>& ofQueries);

    [[nodiscard]] const models::ksql::Catalog& catalog() const { return m_catalog; }
    /// At most one of these is not null. They are valid until the next catalog is shown.
    [[nodiscard]] const models::ksql::Source* source() const;
    [[nodiscard]] const models::ksql::RunningQuery* query() const;

signals:
    void selectionChanged();
    void activated();

private:
    [[nodiscard]] bool showsQueries() const;

    models::ksql::Catalog m_catalog;
    widgets::SegmentedChoice* m_choice;
    QStackedWidget* m_lists;
    QList<widgets::PlainTableView*> m_tables;
    widgets::StateStack* m_stack;
    QString m_wanted;
};

} // namespace ui::ksql
