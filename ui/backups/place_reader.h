#pragma once
// Reads the points of one place for the page, one at a time and never on the interface thread.

#include "models/backup/catalog.h"

#include <QObject>

namespace ui::backups {

class PlaceReader : public QObject {
    Q_OBJECT
public:
    /// `wanted` returns the ID of the point to read next, or an empty text.
    PlaceReader(std::function<QString()> wanted, QObject* parent);

    /// Lists the points. Whatever is still being read is dropped.
    void open(const models::backup::Address& address);
    void close();
    /// Call it when `wanted` may have a new answer.
    void readMore();

    /// It has no archive until the place has been listed.
    [[nodiscard]] const models::backup::Catalog& catalog() const { return m_catalog; }

signals:
    // Their receivers must not call open() or close().
    void listed();
    void failed(const models::Error& error);
    void pointRead(const QString& id, const models::Result<models::backup::ListedPoint>& point);

private:
    std::function<QString()> m_wanted;
    models::backup::Catalog m_catalog;
    int m_openings = 0; ///< Answers to an earlier opening are dropped.
    bool m_isReading = false;
};

} // namespace ui::backups
