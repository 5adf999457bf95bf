#pragma once
// What a search found, as rows for the message view: exact 64-bit numbers. While it runs they stand in the order in
// which they were found, so that nothing moves under the reader; then the page sorts them. Bounded; what does not fit
// is counted by the search and not kept. Interface thread.

#include "models/messages/message_window.h"

#include <QHash>

namespace models::search {

class FoundRecords : public messages::MessageWindow {
    Q_OBJECT
public:
    explicit FoundRecords(QObject* parent = nullptr) : MessageWindow(parent) {}

    void clear();
    void setTopics(const QStringList& topics) { m_topics = topics; }
    [[nodiscard]] QStringList topics() const override { return m_topics; }
    void append(QList<client::Record> records, int source = 0); ///< `source`: index into topics()
    /// `order` has every present row number once. The message in row `top` becomes the anchor; with -1 the first row
    /// does.
    void reorder(const QList<int>& order, int top);
    /// Whether no row was appended since the last reorder().
    [[nodiscard]] bool isSorted() const { return m_sorted; }

    [[nodiscard]] int rowCount() const override { return static_cast<int>(m_rows.size()); }
    [[nodiscard]] const client::Record& row(int index) const override {
        return m_rows.at(static_cast<std::size_t>(index)).record;
    }
    [[nodiscard]] int rowOf(const messages::RowId& id) const override { return m_index.value(id, -1); }
    [[nodiscard]] messages::RowId idAt(int index) const override;
    [[nodiscard]] bool atBeginning() const override { return true; }
    [[nodiscard]] bool atEnd() const override { return true; }
    void setVisible(int, int) override {}
    [[nodiscard]] double fractionAt(int index) const override { return m_rows.empty() ? 0 : static_cast<double>(index) / static_cast<double>(m_rows.size()); }
    void goToFraction(double fraction) override;
    void goToEnd() override;
    [[nodiscard]] bool isLive() const override { return false; }
    [[nodiscard]] qint64 newCount() const override { return 0; }
    [[nodiscard]] int anchorRow() const override { return m_anchor; }
    [[nodiscard]] bool anchorAtBottom() const override { return m_atBottom; }

private:
    struct Row {
        client::Record record;
        int source = 0;
    };
    QStringList m_topics;
    std::deque<Row> m_rows;
    QHash<messages::RowId, int> m_index;
    int m_anchor = 0;
    bool m_atBottom = false;
    bool m_sorted = false;
};

} // namespace models::search
