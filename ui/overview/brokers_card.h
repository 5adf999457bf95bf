#pragma once
// The brokers in one line, which unfolds into a table. The table is always shown while a broker is down, and for a
// local cluster, where each broker's line ends with its commands.

#include "ui/overview/sentences.h"
#include "ui/widgets/card.h"

namespace ui::widgets {
class Button;
class TableView;
} // namespace ui::widgets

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
    /// Call it after setBrokers(). The rate is the one that the chart shows, without internal topics, or -1.
    void setSummary(const Sentence& summary, double writtenPerSecond);
    /// The table, or the button that unfolds it.
    [[nodiscard]] QWidget* firstFocus() const;
    /// The broker of the current line, or of the first if there is no current one.
    [[nodiscard]] std::optional<BrokerFacts> selected() const;
    [[nodiscard]] widgets::TableView* table() const { return m_table; }

signals:
    void requested(int broker, ui::overview::BrokerCommand command);
    void selectionChanged();

private:
    class Model;
    class Commands;
    class Figures;
    void refreshTable();
    void fitTable();

    bool m_isLocal;
    bool m_isUnfoldedByUser = false;
    QList<BrokerFacts> m_brokers;
    qint64 m_nowMs = 0;
    QString m_refusal;
    widgets::PlainLabel* m_summary;
    Figures* m_figures;
    widgets::Button* m_unfold;
    Model* m_model;
    widgets::TableView* m_table;
    int m_commandsWidth = 0;
};

} // namespace ui::overview
