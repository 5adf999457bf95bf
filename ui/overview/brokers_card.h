#pragma once
// The brokers as a table with one line each. The line of a local broker ends with its commands.

#include "ui/overview/broker_facts.h"
#include "ui/widgets/card.h"

namespace ui::widgets {
class TableView;
}

namespace ui::overview {

enum class BrokerCommand { Kill, Pause, Resume, Restart, Start, Log };

/// "Kill broker 2"
QString commandText(BrokerCommand command, int broker);
/// Says why a broker in this state cannot take the command. It is empty if it can.
QString commandRefusal(BrokerCommand command, const BrokerFacts& broker);

class BrokersCard : public widgets::Card {
    Q_OBJECT
public:
    explicit BrokersCard(bool isLocal, QWidget* parent = nullptr);

    /// `refusal` says why the cluster may not be changed, and is empty if it may.
    void setBrokers(const QList<BrokerFacts>& brokers, qint64 nowMs, const QString& refusal = {});
    /// The broker of the current line, or of the first if there is no current one.
    [[nodiscard]] std::optional<BrokerFacts> selected() const;
    [[nodiscard]] widgets::TableView* table() const { return m_table; }

signals:
    void requested(int broker, ui::overview::BrokerCommand command);
    void selectionChanged();

private:
    class Model;
    class Commands;
    void fitTable();

    Model* m_model;
    widgets::TableView* m_table;
    int m_commandsWidth = 0;
};

} // namespace ui::overview
