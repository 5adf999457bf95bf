#pragma once
// What can be done with a field of a message, wherever its tree shows only the beginning: a stack trace in a header is
// read whole in a panel of its own, by Enter or a double click, and copied whole. Interface thread.

#include "ui/messages/latest.h"

#include <QByteArray>
#include <QObject>

class QTreeWidget;
class QTreeWidgetItem;

namespace ui::messages {

class FieldTree;

class FieldTools : public QObject {
    Q_OBJECT
public:
    FieldTools(QTreeWidget* tree, FieldTree* fields);
    /// The value that the tree's fields are part of.
    void setValue(const QByteArray& value) { m_value = value; }
    /// The first line of a text and how much more there is: "IllegalStateException: boom … 84 lines, 6.1 kB".
    [[nodiscard]] static QString shown(const QByteArray& bytes);
    /// All of a field to the clipboard; safe to show whatever it holds.
    void copy(const QTreeWidgetItem* item);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    /// As the message has it: a JSON string still has its quotes and escapes.
    struct Part {
        QByteArray bytes;
        bool ofValue = false;
    };
    [[nodiscard]] Part partOf(const QTreeWidgetItem* item) const;
    [[nodiscard]] static QByteArray plain(const Part& part);
    void copy(const Part& part, const QString& shown);
    void read(const QString& name, const Part& part);
    void open(const QString& name, const QByteArray& bytes);
    void showMenu(const QPoint& at);

    QTreeWidget* m_tree;
    FieldTree* m_fields;
    QByteArray m_value;
    Latest m_latest;
};

} // namespace ui::messages
