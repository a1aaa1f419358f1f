/** The account with which an agent tests logins. */
@NullMarked
package dev.rota.agent.action.account;

import org.jspecify.annotations.NullMarked;
