/** Ids and times of leases. Pure. */

/** An id as the member writes it, from what somebody has typed or copied. */
export const normalized = id => id.trim().toLowerCase().replace(/^0x/, '').replace(/^0+(?=.)/, '');

/** Whether a lease can have this id. It must be normalized. */
export const isId = id => /^[0-9a-f]{1,16}$/.test(id);

/** The seconds that a lease has left, some time after the answer that told it. */
export const secondsLeft = (lease, at, now) =>
  Math.max(0, Math.ceil(lease.ttl - (now - at) / 1000));
