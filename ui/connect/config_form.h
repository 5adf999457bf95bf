#pragma once
// The form of a connector, built from the worker's validation: required settings first, then the plugin's groups.
// A plugin can have hundreds of settings, so the less important ones get a field only when they are asked for.

#include "ui/connect/connector_draft.h"

#include <QScrollArea>

class QVBoxLayout;

namespace ui::widgets {
class PlainLabel;
}

namespace ui::connect {

class SettingField;

class ConfigForm : public QScrollArea {
    Q_OBJECT
public:
    /// The fields follow `anchor` in the order of the Tab key.
    ConfigForm(QWidget* anchor, QWidget* parent);

    /// Forgets all fields.
    void clear();
    /// Shows every setting whose name or title contains `filter`, or all of them, or else the main ones.
    void setScope(const QString& filter, bool showsAll);
    /// Fields that stay keep their focus and their cursor.
    void showDraft(const ConnectorDraft& draft, const models::connect::Validation& validation);
    void focusSetting(const QString& name);

signals:
    void edited(const QString& name, const QString& value);
    void committed(const QString& name);

private:
    struct Section {
        QString title;
        QList<models::connect::Setting> settings = {};
    };
    [[nodiscard]] QList<Section> sectionsOf(const ConnectorDraft& draft,
                                            const models::connect::Validation& validation) const;
    [[nodiscard]] bool isWanted(const models::connect::Setting& setting, bool hasValue) const;
    SettingField* fieldFor(const models::connect::Setting& setting);
    QWidget* headingFor(const QString& title);
    void arrange(const QList<QWidget*>& rows);

    QWidget* m_anchor;
    QVBoxLayout* m_layout = nullptr;
    QHash<QString, SettingField*> m_fields;
    QHash<QString, widgets::PlainLabel*> m_headings;
    QList<QWidget*> m_rows;
    QSet<QString> m_used; ///< These have had a value or an error, so they stay when that goes.
    QString m_filter;
    bool m_showsAll = false;
};

} // namespace ui::connect
