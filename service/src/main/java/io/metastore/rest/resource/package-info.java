/**
 * Joins Quarkus REST to the rules of the interface. A request for a resource passes {@code
 * RestHandler} like any other, then its resource, and its result leaves as a {@code Reply}.
 *
 * <p>To add an endpoint, write a method like those of {@code AlarmResource}:
 *
 * <ul>
 *   <li>Its name is the operation's id, and its class is listed in {@code RestRoutes}.
 *   <li>Its row in {@code RouteAccess} says whether tenants may call it.
 *   <li>It takes {@code @Context Call}, at most one {@code @PathParam}, and a record for the body.
 *   <li>{@code @Parameter} names each query parameter; {@code Call.parameters()} has the values.
 *   <li>It returns a {@code Uni} of a record, and fails with a problem or an error of the node.
 *   <li>With an empty {@code @SecurityRequirements}, credentials do not count.
 * </ul>
 */
@NullMarked
package io.metastore.rest.resource;

import org.jspecify.annotations.NullMarked;
