package io.throughline.admin.users;

import io.throughline.mapstore.config.Secret;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What should hold for one user after a command.
 *
 * @param password one with which the user should get in, if the command has named one
 */
public record UserGoal(String name, @Nullable Secret password, List<UserRight> wanted, List<UserRight> unwanted) {}
