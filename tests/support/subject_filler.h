#pragma once
// Shows subjects of a schema registry that nobody has to serve.

#include "models/registry/subject_catalog.h"

namespace models::registry {

struct SubjectFiller {
    static void show(SubjectCatalog& book, SubjectCatalog::State state, const SubjectList& list,
                     const Error& error = {}) {
        book.leave();
        book.m_usesSampleData = true;
        book.m_state = state;
        book.m_error = error;
        book.m_url = QStringLiteral("https://registry.example.org:8443");
        book.m_list = list;
        emit book.changed();
    }
    static void detail(SubjectCatalog& book, const SubjectDetail& detail, const QList<SchemaVersion>& texts) {
        const serdes::SchemaText address{
            QStringLiteral("org.example.shop.Address"),
            R"({"type":"record","name":"org.example.shop.Address","fields":[{"name":"street","type":"string"}]})"};
        for (const auto& each : texts)
            book.m_versions.insert(each.version, parseVersion(each, {address}));
        book.m_detail = detail;
        emit book.detailChanged();
    }
};

} // namespace models::registry
