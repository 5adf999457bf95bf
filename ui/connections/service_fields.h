#pragma once
// The rows of a connection's form for its HTTP services. The schema registry, each Connect cluster, ksqlDB and
// Prometheus have the same rows: an address, and once that is filled in, a login and a CA. Emptying the address removes
// the service.

#include "models/connections/connection_form.h"

#include <QObject>

class QFormLayout;
class QLineEdit;

namespace ui::connections {

class PemField;

class ServiceFields : public QObject {
    Q_OBJECT
public:
    /// Appends its rows to `layout`, whose widgets belong to `parent`. While it is `folded`, a button replaces
    /// the services that have no address.
    ServiceFields(QFormLayout* layout, bool folded, QWidget* parent);

    void fill(const models::connections::ConnectionForm& form);
    void readInto(models::connections::ConnectionForm& form) const;
    /// Shows the rows that apply. A login among `keptSecrets` is saved but not at hand, and gets `keptHint`.
    void refresh(const QStringList& keptSecrets, const QString& keptHint);
    void markProblems(const QList<models::connections::FormProblem>& problems);

signals:
    void changed();

private:
    struct Rows {
        QLineEdit* url = nullptr;
        QLineEdit* name = nullptr;     ///< Only a Connect cluster has one.
        QLineEdit* selector = nullptr; ///< Only Prometheus has one.
        QLineEdit* user = nullptr;
        QLineEdit* password = nullptr;
        PemField* authority = nullptr;
        QMap<QString, QString> secrets = {};
    };
    enum class Extra { None, Name, Selector };
    /// `title` labels the address, and `word` starts the other labels.
    Rows insertRows(int row, const QString& title, const QString& word, Extra extra);
    void addConnectCluster();
    /// It is also the index of the last one in m_rows.
    [[nodiscard]] qsizetype connectCount() const { return m_rows.size() - 3; }
    [[nodiscard]] QList<models::connections::ServiceSlot> currentSlots() const;

    QFormLayout* m_layout;
    QWidget* m_parent;
    QWidget* m_addButton;
    QWidget* m_unfoldButton;
    bool m_folded;
    QList<Rows> m_rows; ///< In the order of serviceSlotsOf().
};

} // namespace ui::connections
