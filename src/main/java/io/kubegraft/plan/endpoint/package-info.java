/// The plan that gives the API an address of its own.
@NullMarked
package io.kubegraft.plan.endpoint;

import org.jspecify.annotations.NullMarked;
