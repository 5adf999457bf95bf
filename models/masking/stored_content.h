#pragma once
// The one rule for what reaches the disk. The content of a production or masked cluster is stored only where the user
// explicitly saves it. Content is what messages hold, and what a user types to find or change them: keys, values,
// headers, search texts, conditions, queries and edits.

namespace models::operations {
class Context;
}

namespace models::masking {

struct Masks;

/// Whether Samsa may store a cluster's content without being asked. It may not while the rules are unknown.
bool mayStoreContent(bool isProduction, const Masks& masks);
/// Whether what was stored earlier has to go. It need not while the rules are merely unknown.
bool mustForgetContent(bool isProduction, const Masks& masks);
/// For an operation. It blocks, and may ask the cluster for its ID.
bool mayStoreContent(const operations::Context& context);

} // namespace models::masking
