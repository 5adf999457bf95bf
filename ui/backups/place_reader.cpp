#include "ui/backups/place_reader.h"

#include "models/base/task.h"

namespace ui::backups {

using models::Result;
using models::backup::Catalog;
using models::backup::ListedPoint;

PlaceReader::PlaceReader(std::function<QString()> wanted, QObject* parent)
    : QObject(parent)
    , m_wanted(std::move(wanted)) {}

void PlaceReader::close() {
    ++m_openings;
    m_catalog = {};
    m_isReading = false;
}

void PlaceReader::open(const models::backup::Address& address) {
    m_isReading = true;
    const auto take = [this, opening = ++m_openings](const Result<Catalog>& catalog) {
        if (opening != m_openings)
            return;
        m_catalog = catalog.value_or(Catalog());
        catalog ? emit listed() : emit failed(catalog.error());
        m_isReading = false;
        readMore();
    };
    models::task::run(
        this, [address] { return models::backup::readCatalog(address); }, take, models::task::Lane::Blocking);
}

void PlaceReader::readMore() {
    const QString id = m_isReading || !m_catalog.archive ? QString() : m_wanted();
    if (id.isEmpty())
        return;
    m_isReading = true;
    const auto take = [this, id, opening = m_openings](const Result<ListedPoint>& point) {
        if (opening != m_openings)
            return;
        emit pointRead(id, point);
        m_isReading = false;
        readMore();
    };
    models::task::run(
        this, [catalog = m_catalog, id] { return models::backup::readPoint(catalog, id); }, take,
        models::task::Lane::Blocking);
}

} // namespace ui::backups
