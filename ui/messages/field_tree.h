#pragma once
// Inside ui/messages: a decoded key or value as items of the tree of fields, however many there are. What stands below
// an item is made when it is opened, and where there are thousands they stand in groups of a thousand: so a message of
// hundreds of thousands of fields opens like a small one. Interface thread.

#include "models/serdes/decoder.h"
#include "ui/messages/masked_fields.h"

#include <QMetaMethod>
#include <QObject>
#include <QTreeWidgetItem>
#include <memory>

class QTreeWidget;

namespace ui::messages {

/// Data of an item. A field of the value has the bytes that it came from, [BeginRole, EndRole); one of the key has them
/// apart. WholeRole is the text that is copied of a field whose bytes are no text.
enum ItemRole {
    BeginRole = Qt::UserRole,
    EndRole,
    KeyBeginRole,
    KeyEndRole,
    PartRole,
    GroupRole,
    WholeRole = Qt::UserRole + 16
};

inline constexpr int kFieldsMax = 250'000; ///< of a message; what comes after them is in its text

class FieldTree : public QObject {
    Q_OBJECT
public:
    static constexpr int kGroupMax = 1000; ///< items below one that are made together
    static constexpr int kOpenMax = 500;   ///< that are open at first

    explicit FieldTree(QTreeWidget* tree);
    /// What was read below `group`; a single value becomes the group's own text.
    void add(QTreeWidgetItem* group, const std::shared_ptr<const models::serdes::Reading>& reading,
             const QByteArray& bytes, bool ofKey);
    /// Everything below it, as far as anybody would look through: kGroupMax items, the first ones first.
    void openAll(QTreeWidgetItem* item);
    /// The field of the value, below `group`, that has this byte or whose name has it; it is made if need be.
    [[nodiscard]] QTreeWidgetItem* fieldAt(QTreeWidgetItem* group, qsizetype byte);
    /// Opens what it is in, chooses it and brings it into sight.
    void reveal(QTreeWidgetItem* field);

    /// As a models::messages::FieldPath; empty for what cannot be a column. Top-level items name their part by
    /// PartRole.
    [[nodiscard]] static QStringList pathOf(const QTreeWidgetItem* item);
    /// The same for groups and whole parts, too. It is empty in the section Record.
    [[nodiscard]] static QStringList placeOf(const QTreeWidgetItem* item);
    /// Whether the item has one value that a search could look for.
    [[nodiscard]] static bool canFind(const QTreeWidgetItem* item);
    /// The fields that are columns of the list.
    void setColumns(const QList<QStringList>& columns) { m_columns = columns; }
    [[nodiscard]] bool isColumn(const QStringList& path) const { return m_columns.contains(path); }
    /// Whether the page answers this signal. Views offer only the requests that it does.
    template <class Signal>
    [[nodiscard]] bool serves(Signal signal) const {
        return isSignalConnected(QMetaMethod::fromSignal(signal));
    }
    void setMasking(const std::shared_ptr<const models::client::MaskNote>& note, const MaskedFields& masked);
    /// What is shown instead of the item's value, if that is masked.
    [[nodiscard]] std::optional<QString> maskedText(const QTreeWidgetItem* item) const;

signals:
    void columnToggled(const QStringList& path);
    void findRequested(const QStringList& place);
    void followRequested(const QStringList& place);
    void countRequested(const QStringList& place);
    void maskRequested(const QStringList& place);
    /// A group, or a field whose text in the tree is not exact, is to be copied as it is decoded.
    void decodedCopyRequested(const QStringList& place);
    void copyRequested(const QTreeWidgetItem* item);
    void copied();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    QTreeWidget* m_tree;
    QList<QStringList> m_columns;
    std::shared_ptr<const models::client::MaskNote> m_note;
    MaskedFields m_masked;
};

} // namespace ui::messages
