#pragma once
// Traffic > Requests: the requests of all clients, or of the one that the place names, as they happen. The lab captures
// them only while such a page is visible. The view's keys are "text", "broker" and "errors".

#include "ui/lab/lab_page.h"
#include "ui/lab/rows.h"

#include <QDeadlineTimer>

namespace ui::widgets {
class SearchField;
class SegmentedChoice;
class TableView;
} // namespace ui::widgets

namespace ui::lab {

class WirePane;

class TrafficPage : public LabPage {
    Q_OBJECT
public:
    static constexpr int kExchangesMax = 5000;
    TrafficPage(shell::PageContext& context, LabTools tools, QWidget* parent);

    void open(const shell::Location& place) override;
    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] models::Certainty certainty() const override;
    [[nodiscard]] QStringList status() const override;
    [[nodiscard]] QWidget* firstFocus() override;

private:
    class Model;
    using Exchange = models::lab::Exchange;
    void makeActions();
    QLayout* makeBar();
    void makeTable(QWidget* parent);
    QLayout* makePanes();
    void showContent() override;
    void pollMore() override;
    void take(const QJsonObject& answer);
    void restart();
    void showRows();
    void showChips();
    void showFilterMenu();
    void showExchange();
    void showDetails(const models::Result<QJsonObject>& answer);
    void goToFirst();
    /// Why keys and values may not be shown, or nothing.
    [[nodiscard]] QString maskRefusal() const;

    QMap<qint64, Exchange> m_exchanges; ///< By ID.
    Exchange m_shown;                   ///< The one in the panes. Its ID is 0 if there is none.
    std::optional<qint64> m_cursor;
    qint64 m_clearedId = 0, m_captured = 0, m_dropped = 0;
    int m_generation = 0; ///< Answers from before restart() are dropped.
    bool m_asking = false, m_paused = false, m_followsEnd = true, m_isBehind = false;
    QDeadlineTimer m_due;
    std::optional<models::Error> m_error;

    Model* m_model = nullptr;
    widgets::TableView* m_table = nullptr;
    widgets::SearchField* m_search = nullptr;
    widgets::SegmentedChoice* m_which = nullptr;
    QHBoxLayout* m_chips = nullptr;
    QStringList m_chipTexts;
    QWidget* m_filterButton = nullptr;
    LiveMark* m_live = nullptr;
    WirePane *m_request = nullptr, *m_response = nullptr;
    QWidget* m_noteBox = nullptr;
    SpanLabel* m_note = nullptr;
    SpanLabel* m_payloadNote = nullptr;
    shell::Action *m_clear = nullptr, *m_export = nullptr, *m_add = nullptr, *m_pause = nullptr;
    shell::Action *m_payloads = nullptr, *m_copies = nullptr, *m_first = nullptr;
};

} // namespace ui::lab
