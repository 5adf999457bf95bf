#pragma once
// An ordered map whose copies share what neither has changed: a copy with one change costs a small fraction of the
// whole. Entries lie in sorted pages, and a page is copied when it is written to. Copies may be read by different
// threads.

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <memory>
#include <utility>
#include <vector>

namespace broker::metadata {

template <class Key, class Value>
class SharedMap {
    using Entry = std::pair<Key, Value>;
    using Page = std::vector<Entry>; ///< never empty
    using Pages = std::vector<std::shared_ptr<Page>>;

public:
    /// Invalid after any change of its map.
    class Iterator {
    public:
        using value_type = Entry;
        using difference_type = std::ptrdiff_t;

        Iterator() = default;
        const Entry& operator*() const { return (**m_page)[m_index]; }
        const Entry* operator->() const { return &**this; }
        Iterator& operator++() {
            if (++m_index == (*m_page)->size())
                *this = Iterator(std::next(m_page), 0);
            return *this;
        }
        Iterator operator++(int) { return std::exchange(*this, ++Iterator(*this)); }
        bool operator==(const Iterator&) const = default;

    private:
        friend SharedMap;
        Iterator(typename Pages::const_iterator page, std::size_t index)
            : m_page(page)
            , m_index(index) {}
        typename Pages::const_iterator m_page;
        std::size_t m_index = 0;
    };

    [[nodiscard]] Iterator begin() const { return {m_pages.begin(), 0}; }
    [[nodiscard]] Iterator end() const { return {m_pages.end(), 0}; }
    [[nodiscard]] bool empty() const { return m_pages.empty(); }

    /// `key`: anything that compares with a Key.
    [[nodiscard]] Iterator find(const auto& key) const {
        const Iterator at = lowerBound(key);
        return at != end() && at->first == key ? at : end();
    }
    [[nodiscard]] bool contains(const auto& key) const { return find(key) != end(); }

    void set(const Key& key, Value value) {
        if (empty())
            return m_pages.push_back(std::make_shared<Page>(1, Entry(key, std::move(value))));
        Iterator at = lowerBound(key);
        if (at == end())
            at = {std::prev(m_pages.cend()), m_pages.back()->size()};
        Page& page = writable(at);
        const auto entry = page.begin() + static_cast<std::ptrdiff_t>(at.m_index);
        if (entry != page.end() && entry->first == key) {
            entry->second = std::move(value);
            return;
        }
        page.emplace(entry, key, std::move(value));
        if (page.size() <= kPageEntriesMax)
            return;
        const auto half = page.begin() + kPageEntriesMax / 2;
        auto upper = std::make_shared<Page>(std::make_move_iterator(half), std::make_move_iterator(page.end()));
        page.erase(half, page.end());
        m_pages.insert(std::next(at.m_page), std::move(upper));
    }

    /// False when it was not there.
    bool erase(const Key& key) {
        const Iterator at = find(key);
        if (at == end())
            return false;
        if ((*at.m_page)->size() == 1) {
            m_pages.erase(at.m_page);
        } else {
            Page& page = writable(at);
            page.erase(page.begin() + static_cast<std::ptrdiff_t>(at.m_index));
        }
        return true;
    }

private:
    static constexpr std::size_t kPageEntriesMax = 16;

    [[nodiscard]] Iterator lowerBound(const auto& key) const {
        const auto below = [&](const Entry& entry) { return entry.first < key; };
        const auto page = std::ranges::partition_point(m_pages, [&](const auto& each) { return below(each->back()); });
        if (page == m_pages.end())
            return end();
        return {page, static_cast<std::size_t>(std::ranges::partition_point(**page, below) - (*page)->begin())};
    }

    /// The map that this one was copied from must still exist, or have ended on this thread.
    Page& writable(const Iterator& at) {
        auto& page = m_pages[static_cast<std::size_t>(at.m_page - m_pages.cbegin())];
        if (page.use_count() > 1)
            page = std::make_shared<Page>(*page);
        return *page;
    }

    Pages m_pages;
};

} // namespace broker::metadata
