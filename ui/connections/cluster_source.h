#pragma once
// A place where FindClustersDialog looks for clusters: Kubernetes, or a provider. A source has two forms, one that says
// where to look, and one for the choices that the selected cluster offers. The dialog shows them and the list between.

#include "models/base/plain_table.h"
#include "models/discovery/finder.h"
#include "ui/connections/pending_call.h"

class QWidget;

namespace ui::connections {

struct ClusterListing {
    models::PlainTable table; ///< A row's key is its index.
    QHash<QString, int> widths = {};
    QStringList gaps = {};  ///< Sentences about what could not be read. The list is partial if there is any.
    QString emptyText = {}; ///< What to try if there are no rows.
    /// Qt needs this for a signal that carries a Result.
    bool operator==(const ClusterListing& other) const { return table.rows == other.table.rows && gaps == other.gaps; }
};

class ClusterSource : public QObject {
    Q_OBJECT
public:
    using QObject::QObject;

    [[nodiscard]] virtual QWidget* searchForm() const = 0;
    [[nodiscard]] virtual QWidget* choiceForm() const = 0;
    /// What is searched, for sentences: "Aiven", "the context prod".
    [[nodiscard]] virtual QString placeText() const = 0;

    [[nodiscard]] virtual bool canSearch() const = 0;
    /// Returns false if the form is incomplete, which it then says. Otherwise listed() follows.
    virtual bool search() = 0;
    /// A negative row selects nothing.
    virtual void select(int row) = 0;
    [[nodiscard]] virtual bool canConnect() const = 0;
    /// Reads what the selected cluster's connection needs. connectionMade() follows.
    virtual void makeConnection() = 0;
    /// Stops whichever of these three is waiting. No signal follows.
    void cancel() { m_call.cancel(); }

signals:
    /// A form has other rows, or canSearch() or canConnect() has changed.
    void changed();
    void listed(const models::Result<ui::connections::ClusterListing>& listing);
    void connectionMade(const models::Result<models::discovery::FoundConnection>& found);
    void warned(const QString& text);

protected:
    PendingCall& call() { return m_call; }

private:
    PendingCall m_call;
};

} // namespace ui::connections
